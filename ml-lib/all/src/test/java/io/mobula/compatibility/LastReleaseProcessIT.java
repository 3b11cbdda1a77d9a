package io.mobula.compatibility;

import static io.mobula.compatibility.Programs.assertEnds;
import static io.mobula.compatibility.Programs.await;
import static io.mobula.compatibility.Programs.output;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.discovery.SupervisorState;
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
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Starts work with the jars of the last release, and finishes it with this build. */
@Tag("upgrade")
@Tag("slow")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@EnabledIfSystemProperty(
        named = "tests.release",
        matches = ".+",
        disabledReason = "Run it with: mobula verify --part upgrade")
class LastReleaseProcessIT {
    private static final String OLD = System.getProperty("tests.release");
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

    @TempDir
    private Path dir;

    private Path folder;
    private Programs programs;
    private String file;

    @BeforeEach
    void prepare() throws IOException {
        folder = Files.createDirectory(dir.resolve("mobula"));
        programs = new Programs(folder);
        String text = FILE.replace("PATH", dir.resolve("effects").toString());
        Path project = Files.createDirectory(dir.resolve("project"));
        file = Files.writeString(project.resolve("approval.yaml"), text).toString();
    }

    @AfterEach
    void stop() {
        programs.close();
    }

    @Test
    void embeddedRunsContinueWithoutRepeatingAStep() throws Exception {
        setSecret();
        assertEnds(0, "", oldProgram(Map.of(), EarlierRun.class));
        Process first = programs.mobula(OLD, "workflow", "run", file, "--key", "first");
        await(first, this::waitsForSignal);
        first.destroyForcibly().waitFor();

        assertEnds(0, "", programs.mobula(NEW, "runs", "signal", "approval-1", "answer", "7"));
        assertEnds(0, FILE_RESULT, programs.mobula(NEW, "workflow", "run", file, "--key", "first"));
        assertEquals(List.of("ran"), Files.readAllLines(dir.resolve("effects")));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            finish(EarlierRun.start(mobula));
        }
    }

    @Test
    void aRunningClusterIsUpgradedByACommandThatIsKilledOnce() throws Exception {
        try (var cluster = TestCluster.start(folder, OLD, 2, "executor.spares=0", "api.port=0")) {
            try {
                startWork(Map.of("MOBULA_ADDRESS", cluster.nodes().getFirst().address()));

                Process killed = programs.mobula(NEW, "cluster", "upgrade");
                await(killed, () -> Files.exists(folder.resolve("backups")));
                killed.destroyForcibly().waitFor();
                assertEnds(0, "To go back", programs.mobula(NEW, "cluster", "upgrade"));

                List<SupervisorState.Node> nodes = cluster.nodes();
                assertEquals(
                        List.of(2.0, 2.0),
                        nodes.stream().map(SupervisorState.Node::cpus).toList());
                assertEnds(0, "from this installation", programs.mobula(NEW, "cluster", "upgrade"));
                assertEquals(nodes, cluster.nodes());
                try (Mobula mobula = cluster.connect()) {
                    finishWork(mobula);
                }
            } finally {
                programs.close();
                System.out.print(output(programs.mobula(NEW, "cluster", "down")));
            }
        }
    }

    private void startWork(Map<String, String> address) throws Exception {
        setSecret();
        assertEnds(0, "", oldProgram(address, EarlierRun.class));
        assertEnds(0, "", oldProgram(address, KeptDeployment.class));
        assertEnds(0, "", oldProgram(address, KeptKey.class, dir.resolve("tick").toString()));
        assertEnds(0, "", oldProgram(address, EarlierWork.class, dir.toString()));
        assertEnds(0, "approval", programs.mobula(OLD, "apply", file));
    }

    private void finishWork(Mobula mobula) throws Exception {
        KeptKey.assertTicksAndKeepsItsState(mobula, dir.resolve("tick"));
        finish(Workflows.on(mobula).find("stored-1").orElseThrow());
        try (Serve serve = Serve.on(mobula)) {
            KeptDeployment.assertAnswersAndTakesAnUpdate(serve);
        }
        EarlierWork.finish(mobula, dir);
        assertEquals(EarlierWork.ODD_RESULT, resultOf(mobula, "odd", "3"));
        assertEquals(EarlierWork.engineRevision(), resultOf(mobula, "revision", "0"));

        assertEnds(0, "approval-1", programs.mobula(NEW, "triggers", "fire", "approval.yearly"));
        assertEnds(0, "", programs.mobula(NEW, "runs", "signal", "approval-1", "answer", "7"));
        var report = (Command.Result)
                Workflows.on(mobula).find("approval-1").orElseThrow().result(LIMIT);
        assertEquals(FILE_RESULT + "\n", report.text());
    }

    /** Runs a workflow that {@link EarlierWork} has registered. */
    private Object resultOf(Mobula mobula, String workflow, String input) throws Exception {
        assertEnds(0, workflow + "-1", programs.mobula(NEW, "runs", "start", workflow, input));
        return Workflows.on(mobula).find(workflow + "-1").orElseThrow().result(LIMIT);
    }

    private static void finish(Run<?> earlierRun) {
        earlierRun.send(EarlierRun.NUMBER, 100);
        assertEquals("total 30125", earlierRun.result(LIMIT));
    }

    private void setSecret() throws Exception {
        Path value = Files.writeString(dir.resolve("value"), "8 digits");
        assertEnds(0, "", programs.mobula(OLD, "secret", "set", "shop-key", "--file", value.toString()));
    }

    /** Runs a class of these tests with the libraries of the last release. */
    private Process oldProgram(Map<String, String> variables, Class<?> main, String... arguments) throws IOException {
        Stream<String> tests = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry ->
                        entry.matches(".*(test-classes|junit-jupiter-api|junit-platform-commons|opentest4j).*"));
        String classPath = Stream.concat(Stream.of(OLD), tests).collect(Collectors.joining(File.pathSeparator));
        return programs.start(classPath, main, List.of(arguments), variables);
    }

    private boolean waitsForSignal() throws IOException {
        return output(programs.mobula(OLD, "runs", "show", "approval-1")).contains("waits for signal answer");
    }
}
