package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests training and serving on two hosts, from a laptop. */
@OnRoutedNetwork
class LibrariesNetworkIT {
    @Test
    void ranksUseTlsInTheRangeOfPortsAndTheLaptopReachesEachListener(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws Exception {
        try (var cluster = NetworkCluster.start(dir, 2, 1);
                HttpClient client = HttpClient.newHttpClient()) {
            List<String> hosts =
                    List.of(cluster.host(1).address(), cluster.host(2).address());
            String output = run(cluster, hosts);

            assertEquals(
                    List.of("sum 3.0, other ports [], TLS true", "sum 3.0, other ports [], TLS true"),
                    values(output, "rank: "),
                    output);
            assertEquals(hosts.stream().map(host -> "http://" + host + ":8000").toList(), values(output, "one node: "));
            URI anyNode = URI.create(values(output, "any node: ").getFirst());
            assertTrue(anyNode.getPort() >= 17_400 && anyNode.getPort() <= 17_999, output);

            for (String label : List.of("any node: ", "all interfaces: ", "one node: "))
                for (String uri : values(output, label)) {
                    assertTrue(hosts.contains(URI.create(uri).getHost()), output);
                    HttpRequest request = HttpRequest.newBuilder(URI.create(uri + "/twice"))
                            .POST(HttpRequest.BodyPublishers.ofString("{\"value\": 21}"))
                            .build();
                    assertEquals(
                            "{\"value\":42}",
                            client.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body());
                }
        }
    }

    private static String run(NetworkCluster cluster, List<String> arguments) throws Exception {
        Path program = Path.of(LibrariesNetworkIT.class
                .getResource("/network/TrainAndServe.java")
                .toURI());
        var command =
                new ProcessBuilder(Product.command().running(program.toString(), arguments)).redirectErrorStream(true);
        command.environment().put("MOBULA_ADDRESS", cluster.address(1));
        command.environment().put("MOBULA_DIR", cluster.dir().toString());
        Process process = command.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), output);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<String> values(String output, String label) {
        return output.lines()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()))
                .toList();
    }
}
