package io.mobula.examples.digits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.tune.Display;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code mobula demo} with its own cluster, with killed nodes and drivers, and with Ctrl-C. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("slow")
class DemoProcessIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final long LOOK_EVERY_MILLIS = 50;

    /** The fields of the summary that must be the same in every run, on any nodes. */
    private static final List<String> NUMBERS = List.of(
            "/tune/trials",
            "/tune/best",
            "/train/epochs",
            "/train/accuracy",
            "/train/loss",
            "/check",
            "/serve/predictions");

    /** Files that earlier programs of this machine have left in shared memory. */
    private static List<Path> earlierOrphans = List.of();

    private static Optional<JsonNode> summaryAlone = Optional.empty();

    private final Map<Process, Path> outputs = new HashMap<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void noteEarlierOrphans() throws IOException {
        earlierOrphans = orphans();
    }

    @AfterAll
    static void noFileInMemoryOutlivesItsProcess() throws IOException {
        assertEquals(
                List.of(),
                orphans().stream()
                        .filter(file -> !earlierOrphans.contains(file))
                        .toList());
    }

    private static List<Path> orphans() throws IOException {
        Path memory = Path.of("/dev/shm");
        if (!Files.isDirectory(memory)) return List.of();
        try (Stream<Path> files = Files.list(memory)) {
            return files.filter(DemoProcessIT::isOrphan).toList();
        }
    }

    /** The name of a node's shared-memory file ends with the node's process id. */
    private static boolean isOrphan(Path file) {
        Matcher ofNode = Pattern.compile("mobula-.*-(\\d+)\\.\\w+")
                .matcher(file.getFileName().toString());
        return ofNode.matches()
                && ProcessHandle.of(Long.parseLong(ofNode.group(1))).isEmpty();
    }

    @Test
    @Tag("drill")
    void killedNodesChangeNoResultAndTheKeptDeploymentAnswers() throws Exception {
        Path clustered = folder.resolve("clustered.json");
        String said = run("demo", "--small", "--kill-node", "--keep", "--json", clustered.toString());
        try {
            JsonNode there = read(clustered);
            JsonNode here = alone();
            assertSameNumbers(here, there);
            for (String stage : List.of("tune", "train", "serve"))
                assertTrue(there.at("/" + stage + "/killed").isObject(), () -> stage + " lost no node: " + said);
            assertEquals(0, there.at("/serve/load/failed").asInt(), said);

            String curl = line(said, "curl ");
            String label = line(said, "It shows a ").replaceAll("\\D", "");
            Finished asked = end(start(Map.of(), "bash", "-c", curl + " --silent --fail"));
            assertTrue(asked.code() == 127 || asked.said().contains(label), asked::toString); // 127: no curl here
            String printed = "cd " + ROOT + "; " + line(said, "export ") + "; ./mobula runs";
            Finished deployed = end(start(Map.of(), "bash", "-c", printed));
            for (String listed : List.of("serve.digits ", "train.digits-1 ", "sweep.digits-1 ", " digits-1 "))
                assertTrue(deployed.said().contains(listed), deployed::toString);
        } finally {
            run("cluster", "down");
        }
        assertEquals(List.of(), namingTheFolder());
    }

    @Test
    void conversationsSurviveAKilledNodeAndANewModel() throws Exception {
        String said = run("demo", "--chat");
        assertTrue(said.contains("is killed with kill -9"), said);
        assertTrue(said.contains("All 160 turns are saved, each once and in its order."), said);
        assertNothingIsLeft();
    }

    @Test
    void aKilledDriverInterruptsNoStepOnACluster() throws Exception {
        JsonNode summary = withKilledDriver();
        for (String step : List.of("load", "tune", "train", "check", "serve"))
            assertEquals(1, summary.at("/attempts/" + step).asInt(), summary::toPrettyString);
    }

    @Test
    @Tag("drill")
    void aKilledEmbeddedProgramContinuesItsRun() throws Exception {
        JsonNode summary = withKilledDriver("--local");
        assertEquals(1, summary.at("/attempts/load").asInt(), summary::toPrettyString);
    }

    private JsonNode withKilledDriver(String... more) throws Exception {
        Path json = folder.resolve("killed.json");
        String said = run(
                Stream.concat(Stream.of("demo", "--small", "--kill-driver", "--json", json.toString()), Stream.of(more))
                        .toArray(String[]::new));
        assertEquals(4, said.lines().filter(line -> line.startsWith("kill -9 ")).count(), said);
        assertTrue(said.contains("2 train  Done before this program started"), said);
        assertSameNumbers(alone(), read(json));
        assertNothingIsLeft();
        return read(json);
    }

    private static void assertSameNumbers(JsonNode expected, JsonNode actual) {
        for (String number : NUMBERS) {
            assertFalse(expected.at(number).isMissingNode(), number);
            assertEquals(expected.at(number), actual.at(number), number);
        }
    }

    /** The summary of the demo in this process, without a cluster. All tests share one such run. */
    private JsonNode alone() {
        if (summaryAlone.isEmpty()) summaryAlone = Optional.of(runAlone());
        return summaryAlone.orElseThrow();
    }

    private JsonNode runAlone() {
        Path json = folder.resolve("alone.json");
        var screen = new Main.Screen(System.out, System.err, Display.LINES);
        Map<String, String> home =
                Map.of(CommandLine.CLUSTER_VARIABLE, folder.resolve("alone").toString());
        assertEquals(0, Main.run(List.of("--local", "--small", "--json", json.toString()), home, screen));
        JsonNode summary = read(json);
        assertEquals(Options.Size.SMALL.trials, summary.at("/tune/trials").size(), summary::toPrettyString);
        assertTrue(summary.at("/serve/load/accuracy").asDouble() >= 0.9, summary::toPrettyString);
        assertEquals(0, summary.at("/serve/load/failed").asInt(), summary::toPrettyString);
        assertEquals(360, summary.at("/serve/load/requests").asInt(), summary::toPrettyString);
        assertTrue(summary.at("/tune/killed").isNull(), summary::toPrettyString);
        return summary;
    }

    /** A terminal sends the signal to the whole process group. */
    @Test
    void ctrlCInTheMiddleLeavesNoProcessAndNoFile() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setsid")), "no setsid: a test cannot be a terminal here");
        // Tests that run in the background ignore the signal, and their child processes inherit that.
        Process demo = start(
                Map.of(),
                "setsid",
                "env",
                "--default-signal=INT",
                ROOT.resolve("mobula").toString(),
                "demo",
                "--small");
        Path output = output(demo);
        until(
                "the first trials have reported",
                demo,
                () -> Files.readString(output).contains("trial-"));
        List<ProcessHandle> family = demo.descendants().toList();
        assertTrue(family.size() >= 5, () -> "a driver, a supervisor and three nodes: " + family);
        end(start(Map.of(), "bash", "-c", "kill -INT -- -" + demo.pid()));
        assertEquals(130, end(demo).code());
        for (ProcessHandle process : family) process.onExit().get(10, TimeUnit.SECONDS);
        assertNothingIsLeft();
    }

    private void assertNothingIsLeft() throws IOException {
        assertEquals(List.of(), namingTheFolder());
        try (Stream<Path> left = Files.list(temporary())) {
            assertEquals(List.of(), left.toList());
        }
    }

    /** Finds nodes and supervisors by the cluster's folder in their command lines. */
    private List<String> namingTheFolder() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(command -> command.contains(folder.toString()))
                .toList();
    }

    private static JsonNode read(Path json) {
        return new JsonMapper().readTree(json.toFile());
    }

    private static String line(String said, String with) {
        return said.lines().filter(line -> line.contains(with)).findFirst().orElseThrow(() -> new AssertionError(said));
    }

    private record Finished(int code, String said) {}

    private String run(String... arguments) throws Exception {
        var command = Stream.concat(Stream.of(ROOT.resolve("mobula").toString()), Stream.of(arguments));
        Finished finished =
                end(start(Map.of("MOBULA_DIR", folder.resolve("cluster").toString()), command.toArray(String[]::new)));
        assertEquals(0, finished.code(), finished.said());
        return finished.said();
    }

    private Path temporary() throws IOException {
        return Files.createDirectories(folder.resolve("tmp"));
    }

    private Process start(Map<String, String> more, String... command) throws IOException {
        Path output = Files.createTempFile(folder, "output", "");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("TMPDIR", temporary().toString());
        builder.environment().putAll(more);
        Process process = builder.start();
        process.getOutputStream().close();
        outputs.put(process, output);
        return process;
    }

    private Path output(Process process) {
        return outputs.get(process);
    }

    private Finished end(Process process) throws Exception {
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            throw new AssertionError("It does not end: " + Files.readString(output(process)));
        }
        return new Finished(process.exitValue(), Files.readString(output(process)));
    }

    private void until(String claim, Process process, Callable<Boolean> condition) throws Exception {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > endNanos || !process.isAlive())
                throw new AssertionError("never: " + claim + "; " + Files.readString(output(process)));
            Thread.sleep(LOOK_EVERY_MILLIS);
        }
    }
}
