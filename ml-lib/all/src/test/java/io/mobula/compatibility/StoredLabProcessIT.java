package io.mobula.compatibility;

import static io.mobula.compatibility.Programs.assertEnds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.Mobula;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cluster.TestCluster;
import io.mobula.serve.Serve;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the cluster of release 0.5.0 that was killed with the Python work of {@code src/test/stored/lab/lab.py}. That
 * work says "before" if it ran on that release, and "after" if it runs here.
 */
class StoredLabProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private static Path dir;

    private static TestCluster cluster;
    private static Path project;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Programs.output(new ProcessBuilder("python3", "--version").start())
                        .startsWith("Python 3.11."),
                "The stored functions were pickled in Python 3.11, and run in no other version");
        StoredData.unpack("0.5.0-lab.zip", dir);
        project = dir.resolve("project");
        for (String name : List.of("lab.py", "settings.py"))
            Files.copy(Path.of("src/test/stored/lab", name), project.resolve(name));
        cluster = StoredData.startCluster(dir, "executor.spares=0", "api.port=off");
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) cluster.close();
    }

    @Test
    void sweepsTrainingAndKeysKeepTheirResultsAndAKilledTrialContinuesFromItsCheckpoint() throws Exception {
        Process script = inProject(List.of("python3", "-B", "lab.py", "--batch", "7"));
        try (var input = script.outputWriter()) {
            input.write("print");
        }
        String output = Programs.output(script);

        assertEquals(
                List.of(
                        "lines: [None, {'slope': 2, 'made': 'before'}, None]",
                        "notes: slope 2 before",
                        "folder: depth 4 before",
                        "slow: ['before', 'before', 'after', 'after']",
                        "ranks: {'epoch': 1, 'made': 'before'}",
                        "sample: ['taken', 'thaw']"),
                output.lines()
                        .filter(line -> line.matches("(lines|slow|ranks|sample): [\\[{].*|(notes|folder): .*"))
                        .toList(),
                output);
    }

    @Test
    void aWaitingRunContinuesWithItsGlobalsVariablesAndArguments() throws Exception {
        assertEnds(0, "", inProject(mobula("runs", "signal", "study-1", "count", "3")));
        try (Mobula mobula = cluster.connect()) {
            assertEquals(
                    "before after 3 cm cellar ['--batch', '7']",
                    Workflows.on(mobula).find("study-1").orElseThrow().result(LIMIT));
        }
    }

    /** The files belong to a user and a path, so the command runs with those of the program that has written them. */
    @Test
    void aFileThatWasWrittenAfterTheProgramsEndCanBeFetched() throws Exception {
        List<String> unshare = List.of("unshare", "--map-root-user", "--mount", "sh", "-ec");
        assumeTrue(inProject(joined(unshare, List.of("true"))).waitFor() == 0, "This needs mount namespaces");
        List<String> atStoredPath = List.of("""
                mount -t tmpfs none /srv
                mkdir -p $0
                mount --bind . $0
                cd $0
                JAVA_TOOL_OPTIONS=-Duser.name=chemist exec "$@"
                """, "/srv/lab/data/project");

        assertEnds(0, "", inProject(joined(unshare, joined(atStoredPath, mobula("fetch")))));

        assertEquals("written by a step", Files.readString(project.resolve("measured.txt")));
    }

    @Test
    void aDeploymentAnswersWithItsModelGlobalsAndFiles() throws Exception {
        try (Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula).keep().http(0);
                var client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve("/y"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"x\": 21}"))
                    .timeout(LIMIT)
                    .build();
            HttpResponse<String> answer = StoredData.poll(
                    () -> client.send(request, HttpResponse.BodyHandlers.ofString()),
                    last -> !List.of(503, 504).contains(last.statusCode()));
            assertEquals("\"42 cm of a line\"", answer.body().strip());
        }
    }

    private static List<String> mobula(String... arguments) {
        return JvmCommand.small(TestCluster.CLASS_PATH).running(Main.class.getName(), List.of(arguments));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static Process inProject(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "MOBULA_DIR", dir.resolve("cluster").toString(),
                        "MOBULA_ADDRESS", cluster.nodes().getFirst().address(),
                        "PYTHONPATH",
                                Path.of("../python/src/main/python")
                                        .toRealPath()
                                        .toString()));
        return builder.start();
    }
}
