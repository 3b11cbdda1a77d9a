import io.mobula.api.Mobula;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/**
 * Deploys two replicas and calls them, by handle and by HTTP, until its standard input ends. Then prints the longest
 * wait in milliseconds. Any failed call ends it with an error. Arguments: two hosts that listen for HTTP.
 */
public class ServingLoad {
    private static final int PORT = 8000;

    record Number(int value) {}

    static class Model {
        Number next(Number number) {
            return new Number(number.value() + 1);
        }
    }

    private static volatile boolean stopped;

    public static void main(String[] hosts) throws Exception {
        try (Mobula mobula = Mobula.connect();
                Serve serve =
                        Serve.on(mobula).withoutTokens().http(hosts[0], PORT).http(hosts[1], PORT);
                HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            Handle<Model> model = serve.deployment("model", Model.class)
                    .replicas(2)
                    .post("/next", Number.class, Model::next)
                    .deploy(Model::new);
            for (String host : hosts) post(client, List.of(host));
            Thread.ofVirtual().start(() -> stopped = IO.readln() == null);
            IO.println("ready");

            long longestNanos = 0;
            while (!stopped) {
                long before = System.nanoTime();
                if (model.call(each -> each.next(new Number(1))).get().value() != 2) throw new AssertionError();
                post(client, List.of(hosts));
                longestNanos = Math.max(longestNanos, System.nanoTime() - before);
                Thread.sleep(50);
            }
            IO.println(longestNanos / 1_000_000);
        }
    }

    /** Tries the hosts in turn until one has a listener, as a load balancer does. */
    private static void post(HttpClient client, List<String> hosts) throws IOException, InterruptedException {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        for (int tries = 0; ; tries++) {
            URI uri = URI.create("http://" + hosts.get(tries % hosts.size()) + ":" + PORT + "/next");
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .POST(HttpRequest.BodyPublishers.ofString("{\"value\":1}"))
                    .build();
            try {
                HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
                if (!answer.body().contains("\"value\":2")) throw new AssertionError(answer + " " + answer.body());
                return;
            } catch (IOException down) {
                if (System.nanoTime() - end > 0) throw down;
                Thread.sleep(20);
            }
        }
    }
}
