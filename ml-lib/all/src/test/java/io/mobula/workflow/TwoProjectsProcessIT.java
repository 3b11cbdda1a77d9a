package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.TestCluster;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two projects use the same files and code on one cluster. */
@Tag("drill")
@Tag("slow")
@Tag("pipeline")
class TwoProjectsProcessIT {
    private static final String PATIENT = "control.node-timeout=20s";
    private static final List<String> PROJECTS = List.of("sales", "default");
    private static final String NIGHTLY = """
            name: nightly
            steps:
              a: {shell: 'echo "ran in $MOBULA_PROJECT"'}
            """;

    public static final class Witness {
        public String project() {
            return RunStorage.of(Mobula.current()).project().text();
        }

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                System.out.println("submitted to "
                        + mobula.submit(() -> new Witness().project()).get());
            }
        }
    }

    @Test
    @Timeout(900)
    void workKeepsItsProjectUntilTheProjectIsRemoved(@TempDir Path own) throws Exception {
        assertNotNull(
                System.getProperty("tests.product"),
                "The trigger fires only on a node with the control API. Name the product's jars with -Dtests.product=CLASS_PATH");
        Path dir = Files.createTempDirectory("mobula-projects");
        Path file = Files.writeString(own.resolve("nightly.yaml"), NIGHTLY);
        try (var first = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, PATIENT)) {
            expect("Created", first, "project create sales --cpus 0");
            expect("the quota of project sales is only 0 cpu", first, "workflow run --project sales " + file);
            expect("Changed", first, "project set sales --cpus 1");
            expect(
                    "submitted to sales",
                    first,
                    "submit --project sales --main " + Witness.class.getName() + " " + jar(own));
            assertFalse(run(first, "jobs --all --project default").contains("witness"));
            assertFalse(run(first, "events --project default").contains("witness"));
            assertFalse(run(first, "list tasks --project default").contains("Witness"));
            expect("Witness", first, "list tasks --project sales");
            for (String project : PROJECTS)
                try (Mobula mobula = Mobula.connect(first.options().withProject(project))) {
                    assertEquals(
                            project,
                            mobula.actor()
                                    .name("witness")
                                    .cpus(1)
                                    .detached()
                                    .maxRestarts(5)
                                    .start(Witness::new)
                                    .call(Witness::project)
                                    .get());
                }
            Files.writeString(file, NIGHTLY + "triggers: {often: {every: 5s}}\n");
            expect("nightly", first, "apply --project sales " + file);
            await("steps wait, because the quota of project sales", first, "runs --project sales");
            var _ = first.stop();
            try (var restarted = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, PATIENT)) {
                afterRestart(restarted, file);
            }
            Files.createDirectories(dir); // for the first cluster to delete
        }
    }

    private static void afterRestart(TestCluster cluster, Path file) throws Exception {
        for (String project : PROJECTS)
            try (Mobula mobula = Mobula.connect(cluster.options().withProject(project))) {
                var witness = mobula.find(Witness.class, "witness").orElseThrow();
                assertEquals(project, TestCluster.whenRestarted(() -> witness.call(Witness::project)));
                witness.kill();
            }
        await("ran in sales", cluster, "runs logs nightly-2 --project sales");
        expect("ran in default", cluster, "workflow run " + file);
        try (Mobula one = Mobula.connect(cluster.options().withProject("sales"));
                Mobula two = cluster.connect();
                Serve sales = Serve.on(one);
                Serve usual = Serve.on(two)) {
            var ofSales = sales.deployment("model", Witness.class).deploy(Witness::new);
            var ofDefault = usual.deployment("model", Witness.class).deploy(Witness::new);
            assertEquals(
                    PROJECTS,
                    List.of(
                            ofSales.call(Witness::project).get(),
                            ofDefault.call(Witness::project).get()));
        }
        await("Add --force", cluster, "project remove sales");
        await("Removed", cluster, "project remove sales --force");
        assertFalse(run(cluster, "actors").contains("sales"));
        expect("Created", cluster, "project create sales");
        assertFalse(run(cluster, "runs --project sales").contains("nightly"));
        expect("nightly-1", cluster, "runs");
    }

    private static String run(TestCluster cluster, String command) throws IOException {
        try (var output = cluster.tool(command.split(" ", -1))
                .redirectErrorStream(true)
                .start()
                .inputReader()) {
            return output.readAllAsString();
        }
    }

    private static void expect(String text, TestCluster cluster, String command) throws IOException {
        String output = run(cluster, command);
        assertTrue(output.contains(text), output);
    }

    private static void await(String text, TestCluster cluster, String command) throws Exception {
        for (int tries = 0; tries < 40; tries++) {
            if (run(cluster, command).contains(text)) return;
            Thread.sleep(2_000);
        }
        expect(text, cluster, command);
    }

    private static Path jar(Path folder) throws IOException {
        Path jar = folder.resolve("witness.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : List.of(Witness.class, TwoProjectsProcessIT.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (var code = type.getResourceAsStream("/" + name)) {
                    code.transferTo(out);
                }
            }
        }
        return jar;
    }
}
