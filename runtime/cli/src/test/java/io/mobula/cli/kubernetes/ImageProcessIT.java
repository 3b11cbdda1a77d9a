package io.mobula.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Both variants of the image, with podman. The property names the file with the images. */
@Tag("slow")
@Tag("machines")
@Timeout(600)
@EnabledIfSystemProperty(named = "tests.images", matches = ".+")
class ImageProcessIT {
    @AutoClose
    private static Machine machine;

    @BeforeAll
    @Timeout(600)
    static void loadImages(@TempDir Path folder) throws Exception {
        machine = new Machine(folder);
        machine.run("podman load --input '" + System.getProperty("tests.images") + "'");
    }

    @Test
    void threeContainersRunTheDemoAfterOneWasKilled() throws Exception {
        startNodes();
        machine.await("podman exec n2 mobula cluster control status", table -> table.contains("3 of 3 replicas"));
        String mapped = machine.run("podman exec n2 sh -c 'cat /proc/[0-9]*/maps; true'");
        assertTrue(mapped.contains("mobula-node.aot"), "the node uses its AOT cache");
        String status = machine.run("podman exec n2 mobula status");
        assertTrue(status.contains("512 MiB"), "the object store has a quarter of the memory limit: " + status);

        // A write waits until the journal exists. Its creation needs all control nodes.
        machine.run("echo some-password | podman exec --interactive n2 mobula secret set first");
        machine.run("podman kill n2");
        machine.await("podman exec n3 mobula status --json", json -> !json.contains("10.77.0.2:7400"));
        String demo = machine.run(
                "podman exec --env MOBULA_ADDRESS=10.77.0.3:7400 n3 mobula run io.mobula.examples.digits.Main --small");
        assertTrue(demo.contains("on 2 nodes"), demo);

        machine.run("podman start n2");
        machine.await("podman exec n2 mobula cluster control status", table -> table.contains("3 of 3 replicas"));
        assertEquals("0", machine.run("podman stop --time 300 n4 >/dev/null; podman wait n4"));
        machine.run("podman kill --all");
    }

    private static void startNodes() throws Exception {
        machine.run("""
                install -d -o 10001 lab
                podman run --rm --network none --volume ./lab:/etc/mobula localhost/mobula:java \
                  cluster init n2=10.77.0.2 n3=10.77.0.3 n4=10.77.0.4""");
        Files.writeString(machine.folder().resolve("lab/node.conf"), """
                include "cluster.conf"
                mobula {
                  profile = lan
                  tls.mode = on
                  node.cpus = 2
                  executor.spares = 0
                  control.nodes = ["n2@10.77.0.2:7401:7402", "n3@10.77.0.3:7401:7402", "n4@10.77.0.4:7401:7402"]
                }
                """);
        for (int number : List.of(2, 3, 4)) machine.run("""
                podman run --detach --name n%1$d --ip 10.77.0.%1$d --memory 2g --shm-size 1g --volume ./lab:/etc/mobula:ro \
                  --env MOBULA_NODE_NAME=n%1$d --env MOBULA_NODE_HOST=10.77.0.%1$d localhost/mobula:java
                """.formatted(number));
    }

    @Test
    void thePythonVariantHasUvAndRunsRemoteFunctions() throws Exception {
        String output = machine.run("""
                podman run --rm --interactive --network none --entrypoint sh localhost/mobula:python -e <<'END'
                uv venv --quiet --offline /tmp/environment
                python3 -c 'import mobula; mobula.init(); print(mobula.get(mobula.remote(lambda: 6 * 7).remote()))'
                END""");
        assertTrue(output.lines().anyMatch("42"::equals), output);
    }
}
