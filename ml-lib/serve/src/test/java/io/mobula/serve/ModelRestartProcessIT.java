package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a deployment and a detached actor with captured models answer again after a restart of the whole cluster. */
@Timeout(180)
class ModelRestartProcessIT {
    private static final int SIZE = 3_000_000;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    record Question(int add) {}

    record Reply(long sum) {}

    static final class Model {
        private final long sum;

        Model(byte[] first, byte[] second) {
            sum = total(first) + total(second);
        }

        Reply answer(Question question) {
            return new Reply(sum + question.add());
        }

        long sum() {
            return sum;
        }
    }

    private static long total(byte[] bytes) {
        long sum = 0;
        for (byte each : bytes) sum += each;
        return sum;
    }

    private static byte[] weights(int seed) {
        var weights = new byte[SIZE];
        new Random(seed).nextBytes(weights);
        return weights;
    }

    @Test
    @Tag("slow")
    void modelsCapturedAsRefAndByValueAnswerAfterTheClusterWasStoppedAndStarted() throws Exception {
        URI address;
        byte[] byValue = weights(1);
        long expected = total(byValue) + total(weights(2));

        TestCluster first = TestCluster.start(1);
        Path folder;
        try (Mobula mobula = first.connect();
                Serve serve = Serve.on(mobula).http(0).keep()) {
            ObjectRef<byte[]> trained = mobula.submit(() -> weights(2));
            var _ = mobula.actor()
                    .name("model")
                    .maxRestarts(-1)
                    .detached()
                    .start(() -> new Model(byValue, trained.get()));
            serve.deployment("model", Model.class)
                    .post("/answer", Question.class, Model::answer)
                    .deploy(() -> new Model(byValue, trained.get()));
            address = serve.uri();
            assertEquals(reply(expected + 1), askDeployment(address));
            assertEquals(expected, askActor(mobula));
        } finally {
            folder = first.stop();
        }
        try (var again = TestCluster.start(folder, TestCluster.CLASS_PATH, 1);
                Mobula mobula = again.connect()) {
            assertEquals(expected, askActor(mobula));
            assertEquals(reply(expected + 1), askDeployment(address), "the listener has its port again");
            try (Serve serve = Serve.on(mobula).keep()) {
                assertEquals(address, serve.uri());
            }
        }
    }

    private static String reply(long sum) {
        return "200 {\"sum\":" + sum + "}";
    }

    private static long askActor(Mobula mobula) throws InterruptedException {
        var actor = mobula.find(Model.class, "model").orElseThrow();
        return TestCluster.whenRestarted(() -> actor.call(Model::sum));
    }

    /** Repeats a request until a replica answers: the listener and the replicas start a moment after the nodes. */
    private static String askDeployment(URI address) throws Exception {
        var request = HttpRequest.newBuilder(address.resolve("/answer"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"add\": 1}"))
                .timeout(LIMIT)
                .build();
        long end = System.nanoTime() + LIMIT.toNanos();
        try (HttpClient client = HttpClient.newHttpClient()) {
            while (true) {
                try {
                    var response = client.send(request, HttpResponse.BodyHandlers.ofString());
                    if (response.statusCode() == 200 || System.nanoTime() > end)
                        return response.statusCode() + " " + response.body();
                } catch (IOException notYet) {
                    if (System.nanoTime() > end) throw notYet;
                }
                Thread.sleep(50);
            }
        }
    }
}
