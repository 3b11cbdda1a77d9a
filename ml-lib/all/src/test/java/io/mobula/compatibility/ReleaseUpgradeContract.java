package io.mobula.compatibility;

import static io.mobula.compatibility.Programs.assertEnds;
import static io.mobula.compatibility.Programs.await;
import static io.mobula.compatibility.Programs.output;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.cluster.SupervisorState;
import io.mobula.cluster.TestCluster;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import io.mobula.serve.Serve;
import io.mobula.workflow.Command;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflows;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts work with the jars of an earlier release, and finishes it with this build. */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
abstract class ReleaseUpgradeContract {
    private static final String NEW = TestCluster.CLASS_PATH;
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String FILE_RESULT = "south:8:7";

    /** The step {@code secret} adds a line to the file {@code effects} each time it runs. */
    private static final String FILE = """
            name: approval
            inputs:
              region: {type: text, default: south}
            triggers:
              yearly: {cron: "0 0 29 2 *", zone: Europe/Berlin}
            steps:
              secret:
                shell: echo ran >> "$EFFECTS"; printf %s "$KEY" | wc -c | tr -d ' '
                env: {EFFECTS: 'PATH'}
                secrets: {KEY: shop-key}
              answer: {signal: {type: integer}, after: [secret]}
              report: {command: [echo, "${{ input.region }}:${{ steps.secret }}:${{ steps.answer }}"]}
            result: ${{ steps.report }}
            """;

    enum Format {
        EARLIER,
        SCHEMAS
    }

    private final String release;
    private final Format formatOfRelease;

    @TempDir
    private Path dir;

    private Path folder;
    private Programs programs;
    private String file;

    /** @param release its class path */
    ReleaseUpgradeContract(String release, Format formatOfRelease) {
        this.release = release;
        this.formatOfRelease = formatOfRelease;
    }

    @BeforeEach
    void prepare() throws IOException {
        folder = Files.createDirectory(dir.resolve("mobula"));
        programs = new Programs(folder);
        file = Files.writeString(
                        dir.resolve("approval.yaml"),
                        FILE.replace("PATH", dir.resolve("effects").toString()))
                .toString();
    }

    @AfterEach
    void stop() {
        programs.close();
    }

    @Test
    void embeddedRunsContinueWithoutRepeatingAStep() throws Exception {
        setSecret();
        assertEnds(0, "", oldProgram(Map.of(), EarlierRun.class));
        Process first = programs.mobula(release, "workflow", "run", file, "--key", "first");
        awaitSignalStep(first);
        first.destroyForcibly().waitFor();

        assertEnds(0, "", programs.mobula(NEW, "runs", "signal", "approval-1", "answer", "7"));
        assertEnds(0, FILE_RESULT, programs.mobula(NEW, "workflow", "run", file, "--key", "first"));
        assertEquals(List.of("ran"), Files.readAllLines(dir.resolve("effects")));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            finish(EarlierRun.start(mobula));
        }
    }

    @Test
    void aClusterIsUpgradedUnderLoadAndKeepsItsRunsTriggersSecretsAndDeployments() throws Exception {
        // On a crowded machine, a false death would cost work that the upgrade does not.
        // The release's membership has no TLS on the loopback address.
        String[] settings = {"executor.spares=0", "api.port=0", "control.node-timeout=20 s", "tls.mode=off"};
        try (var cluster = TestCluster.start(folder, release, 3, List.of("--control", "3"), settings)) {
            var address = address(cluster);
            setSecret();
            assertEnds(0, "", oldProgram(address, KeptDeployment.class));
            assertEnds(0, "", oldProgram(address, EarlierRun.class));
            assertEnds(0, "", oldProgram(address, EarlierWork.class));
            assertEnds(0, "approval", programs.mobula(release, "workflow", "apply", file));
            assertEnds(0, "approval-1", programs.mobula(release, "runs", "start", "approval", "{}"));
            Process load = oldProgram(address, MixedLoad.class, dir.toString());
            awaitSignalStep(load);
            await(load, () -> Files.exists(dir.resolve("steps")));

            assertEnds(0, "", programs.mobula(NEW, "cluster", "upgrade", "--deadline", "5m"));

            load.getOutputStream().close();
            assertEnds(0, "", load);
            Path jars = Path.of(NEW.split(File.pathSeparator, 2)[0]).getParent();
            for (SupervisorState.Node node : cluster.nodes())
                assertTrue(node.installation().startsWith(jars.toString()), node.toString());
            assertEnds(0, "approval-2", programs.mobula(NEW, "triggers", "fire", "approval.yearly"));
            try (Mobula mobula = cluster.connect();
                    Serve serve = Serve.on(mobula)) {
                finish(Workflows.on(mobula).find("stored-1").orElseThrow());
                for (String id : List.of("approval-1", "approval-2")) {
                    assertEnds(0, "", programs.mobula(NEW, "runs", "signal", id, "answer", "7"));
                    var report = (Command.Result)
                            Workflows.on(mobula).find(id).orElseThrow().result(LIMIT);
                    assertEquals(FILE_RESULT + "\n", report.text());
                }
                runOdd(mobula, NEW, "odd-1");
                assertEquals(Set.of(Format.SCHEMAS), formatsOf(mobula, "odd-1"));
                assertEquals(EarlierWork.engineRevision(), revisionOfDecider(mobula, "revision-1"));
                KeptDeployment.assertAnswersAndTakesAnUpdate(serve);
            }
            assertEquals(List.of("ran", "ran"), Files.readAllLines(dir.resolve("effects")));
        }
    }

    /** A running sweep would hold a rolling upgrade until its end, so this cluster is killed. */
    @Test
    void aKilledClusterContinuesItsWorkOnTheNewEngine() throws Exception {
        String[] settings = {"executor.spares=0", "api.port=0"};
        TestCluster old = TestCluster.start(folder, release, 1, settings);
        try (Mobula mobula = old.connect()) {
            assertEnds(0, "", oldProgram(address(old), EarlierRun.class));
            assertEnds(0, "", oldProgram(address(old), KeptDeployment.class));
            assertEnds(0, "", oldProgram(address(old), EarlierWork.class, dir.toString()));
            runOdd(mobula, NEW, "odd-1");
            assertEquals(
                    2, Workflows.on(mobula).start(EarlierWaiter.DOUBLING, 1).result(LIMIT));
            for (String id : List.of("odd-1", "doubling-1"))
                assertEquals(Set.of(formatOfRelease), formatsOf(mobula, id));
            assertEnds(0, "doubling-1", programs.mobula(release, "runs", "show", "doubling-1"));
            assertTrue(
                    revisionOfDecider(mobula, "revision-1") < EarlierWork.engineRevision(),
                    "Raise io/mobula/run/revision.txt after each release (ADR 60)");
        } finally {
            var _ = old.killAll();
        }
        try (var cluster = TestCluster.start(folder, NEW, 1, settings);
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula)) {
            runOdd(mobula, NEW, "odd-2");
            assertEquals(Set.of(Format.SCHEMAS), formatsOf(mobula, "odd-2"));
            assertEquals(EarlierWork.engineRevision(), revisionOfDecider(mobula, "revision-2"));
            assertOldProgramsReadNewRecords(cluster, mobula);
            EarlierWork.finish(mobula, dir);
            finish(Workflows.on(mobula).find("stored-1").orElseThrow());
            KeptDeployment.assertAnswersAndTakesAnUpdate(serve);
        }
    }

    @Test
    void besideAnotherProjectOldProgramsRunAndTheirWorkflowsLoseTheClustersToken() throws Exception {
        String[] settings = {"executor.spares=0", "api.port=0"};
        Path probe = Files.writeString(dir.resolve("probe.yaml"), """
        name: probe
        steps:
          go: {signal: {type: integer}}
          look: {shell: 'test -n "$MOBULA_JOB_TOKEN"', after: [go], retry: 0}
        """);
        TestCluster first = TestCluster.start(folder, NEW, 1, settings);
        try {
            assertEnds(0, "", programs.mobula(NEW, "project", "create", "sales"));
            assertEnds(0, "", oldProgram(address(first), EarlierRun.class));
            assertEnds(0, "", oldProgram(address(first), KeptDeployment.class));
            assertEnds(0, "", programs.mobula(release, "workflow", "apply", probe.toString()));
            assertEnds(0, "", programs.mobula(release, "runs", "start", "probe", "{}"));
        } finally {
            var _ = first.killAll();
        }
        try (var cluster = TestCluster.start(folder, NEW, 1, settings);
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula)) {
            assertEnds(0, "", programs.mobula(NEW, "runs", "signal", "probe-1", "go", "1"));
            var _ = Workflows.on(mobula).find("probe-1").orElseThrow().result(LIMIT);
            finish(Workflows.on(mobula).find("stored-1").orElseThrow());
            KeptDeployment.assertAnswersAndTakesAnUpdate(serve);
        }
    }

    /** Old commands read through their connection. An old program's decider reads in an executor of this release. */
    private void assertOldProgramsReadNewRecords(TestCluster cluster, Mobula mobula) throws Exception {
        assertEnds(0, "its condition is false", programs.mobula(release, "runs", "show", "odd-2"));
        runOdd(mobula, release, "odd-3");
        assertEnds(0, "", programs.mobula(NEW, "workflow", "apply", file));
        assertEnds(0, "approval.yearly", programs.mobula(release, "triggers"));

        Process waiter = oldProgram(address(cluster), EarlierWaiter.class);
        await(waiter, () -> Workflows.on(mobula).find("waiting-1").isPresent());
        Workflows.on(mobula).find("waiting-1").orElseThrow().send(EarlierRun.NUMBER, 21);
        assertEnds(0, "answer 42", waiter);
    }

    /** Runs the workflow that {@link EarlierWork} has registered. */
    private void runOdd(Mobula mobula, String release, String id) throws Exception {
        assertEnds(0, id, programs.mobula(release, "runs", "start", "odd", "3"));
        assertEquals(
                EarlierWork.ODD_RESULT,
                Workflows.on(mobula).find(id).orElseThrow().result(LIMIT));
    }

    /** The formats in which a run's commands and events are stored. */
    private static Set<Format> formatsOf(Mobula mobula, String id) {
        return Stream.of(Streams.COMMANDS, Streams.EVENTS)
                .flatMap(stream -> RunStorage.of(mobula).journal().read(stream.of(id), 0).stream())
                .map(record -> RecordCodec.hasSchema(record) ? Format.SCHEMAS : Format.EARLIER)
                .collect(Collectors.toSet());
    }

    /** Asks the decider of the workflows that {@link EarlierWork} has registered which engine it runs. */
    private int revisionOfDecider(Mobula mobula, String id) throws Exception {
        assertEnds(0, id, programs.mobula(NEW, "runs", "start", "revision", "0"));
        return (Integer) Workflows.on(mobula).find(id).orElseThrow().result(LIMIT);
    }

    private static Map<String, String> address(TestCluster cluster) {
        return Map.of(
                "MOBULA_ADDRESS",
                cluster.nodes().stream().map(SupervisorState.Node::address).collect(Collectors.joining(",")));
    }

    private static void finish(Run<?> earlierRun) {
        earlierRun.send(EarlierRun.NUMBER, 100);
        assertEquals("total 30125", earlierRun.result(LIMIT));
    }

    private void setSecret() throws Exception {
        Path value = Files.writeString(dir.resolve("value"), "8 digits");
        assertEnds(0, "", programs.mobula(release, "secret", "set", "shop-key", "--file", value.toString()));
    }

    /** Runs a class of these tests with the libraries of the last release. */
    private Process oldProgram(Map<String, String> variables, Class<?> main, String... arguments) throws IOException {
        Stream<String> tests = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry ->
                        entry.matches(".*(test-classes|junit-jupiter-api|junit-platform-commons|opentest4j).*"));
        String classPath = Stream.concat(Stream.of(release), tests).collect(Collectors.joining(File.pathSeparator));
        return programs.start(classPath, main, List.of(arguments), variables);
    }

    private void awaitSignalStep(Process program) throws Exception {
        await(
                program,
                () -> output(programs.mobula(release, "runs", "show", "approval-1"))
                        .contains("waits for signal answer"));
    }
}
