package io.mobula.compatibility;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.netty.util.Version;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.PackageVersion;

/** A program that uses Netty and Jackson itself, and passes an annotated record and a tree through Mobula's JSON. */
final class OtherLibraries {
    record Order(@JsonProperty("item_name") String item, JsonNode details) {
        String describe() {
            return "%s %s, Netty %s, Jackson %s"
                    .formatted(
                            item,
                            details.get("size").asInt(),
                            Version.identify().get("netty-common").artifactVersion(),
                            PackageVersion.VERSION);
        }
    }

    static final String ORDER = "{\"item_name\": \"shoe\", \"details\": {\"size\": 42}}";

    private OtherLibraries() {}

    /** Prints the answer of its deployment. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(0).keep()) {
            serve.deployment("shop", Object.class)
                    .post("/order", Order.class, (_, order) -> order.describe())
                    .deploy(() -> new Object());
            Workflows.on(mobula)
                    .register(Workflow.<Order, String>durable(
                            "order", Order.class, (w, order) -> w.task("describe", () -> order.describe())));
            System.out.println(post(serve.uri()));
        }
    }

    private static String post(URI listener) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(listener.resolve("/order"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(ORDER));
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
