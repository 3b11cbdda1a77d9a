package io.mobula.python.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonValue;
import io.mobula.python.SessionFixture;
import io.mobula.train.Metrics;
import io.mobula.train.Progress;
import io.mobula.train.RankLayout;
import io.mobula.train.Report;
import io.mobula.train.TrainException;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.Checkpoints;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@SuppressWarnings("NullAway.Init")
class PythonRanksTest extends SessionFixture {
    private static final Trainer TWO =
            Trainer.workers(2).resources(Resources.cpus(0.1)).display(Trainer.Display.NONE);

    private static Path code;
    private static PythonProject project;

    @BeforeAll
    static void findCode() throws Exception {
        code = Path.of(Objects.requireNonNull(PythonRanksTest.class.getResource("/ranks"))
                .toURI());
        project = Python.project(code, "python3");
    }

    private String failure(Trainer trainer, TrainLoop<?> loop, String... parts) {
        String message = String.valueOf(assertThrows(TrainException.class, () -> trainer.fit(mobula, "failing", loop))
                .getMessage());
        for (String part : parts) assertTrue(message.contains(part), message);
        return message;
    }

    private static List<Object> pick(Map<?, ?> variables, String names) {
        return Stream.of(names.split(" ")).<Object>map(variables::get).toList();
    }

    @Test
    void ranksOnOneMachineGetTorchrunsVariablesAndItsLoopback() throws Exception {
        var second = (Map<?, ?>) Objects.requireNonNull(TWO.retry(Retry.times(4))
                .fit(mobula, "names", project.trainLoop("loops:variables"))
                .values()
                .getLast());
        assertEquals(List.of("1", "2", "1", "2"), pick(second, "RANK WORLD_SIZE LOCAL_RANK LOCAL_WORLD_SIZE"));
        assertEquals(
                List.of("127.0.0.1", "0", "4"),
                pick(second, "MASTER_ADDR TORCHELASTIC_RESTART_COUNT TORCHELASTIC_MAX_RESTARTS"));
        assertEquals(
                NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                        .getName(),
                second.get("GLOO_SOCKET_IFNAME"));
    }

    @Test
    void ranksOnSeveralNodesAreCountedForEachNode() {
        var layout = new RankLayout("run", 3, 5, List.of("a", "b", "b"), List.of("host-a", "host-b", "host-b"));
        assertEquals(
                List.of("2", "1", "2", "1", "2", "host-a", "2"),
                pick(
                        TorchrunVariables.of(layout, 2),
                        "RANK LOCAL_RANK LOCAL_WORLD_SIZE GROUP_RANK GROUP_WORLD_SIZE MASTER_ADDR TORCHELASTIC_RESTART_COUNT"));
    }

    @Test
    void aKilledRankIsTheCauseAndTheGroupContinuesFromItsCheckpoint(@TempDir Path folder) throws Exception {
        List<String> causes = new ArrayList<>();
        var result = TWO.retry(Retry.times(1).backoff(Duration.ofMillis(1), 1))
                .checkpoints(Checkpoints.in(folder).keepLowest(1, Metrics.class, metrics -> metrics.number("total")))
                .onProgress(event -> {
                    if (event instanceof Progress.AttemptFailed failed) causes.add(failed.cause());
                })
                .fit(mobula, "count", project.trainLoop("loops:count", Map.of("rounds", 4, "kill_at", 2)));
        assertEquals(List.of("16.0 (0, 2)", "16.0 (0, 2)"), result.values());
        assertEquals(
                List.of(1.0, 4.0, 9.0, 16.0),
                result.reports().stream()
                        .map(report -> report.first(Metrics.class).number("total"))
                        .toList());
        assertTrue(causes.getFirst().matches("(?s)rank 1 .* was lost: .*signal 9.*"), causes.toString());
        PythonValue best = result.best().orElseThrow().load(PythonValue.class);
        assertEquals("1.0 (0,)", project.function("loops:describe").call(String.class, best));
    }

    @Test
    void theCauseIsShownAlthoughThePeerHasRaisedFirst() {
        String message = failure(TWO, project.trainLoop("loops:fail_after_the_peer"), "rank 1 (", "KeyError: 'age'");
        assertFalse(message.contains("the peer is gone"), message);
    }

    @Test
    void theProcessOfAStuckRankIsEnded() {
        List<Report> reports = new ArrayList<>();
        Trainer impatient = TWO.timeout(Duration.ofSeconds(2)).onProgress(event -> {
            if (event instanceof Progress.Reported(Report report)) reports.add(report);
        });
        failure(impatient, project.trainLoop("loops:stay_away"), "did not arrive at", "is in its own code.");
        for (Report report : reports)
            for (Record metrics : report.metrics())
                assertTrue(ProcessHandle.of((long) ((Metrics) metrics).number("pid"))
                        .isEmpty());
    }

    @Test
    void aScriptGetsItsArgumentsAndMayReportAndExit() {
        var result = TWO.fit(mobula, "script", project.trainScript("loops.py", "21", "0"));
        assertEquals(42, result.reports().getFirst().first(Metrics.class).number("total"));
        failure(TWO, project.trainScript("loops.py", "21", "3"), "SystemExit", "3");
    }

    @Test
    void aMissingTargetIsNamedWithoutARestart() {
        Trainer patient = TWO.retry(Retry.times(3));
        failure(patient, project.trainLoop("loops:cuont"), "after 0 of 3 restarts", "cuont");
        failure(patient, project.trainScript("absent.py"), "after 0 of 3 restarts", "no script absent.py");
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void anUnchangedScriptGivesTheSameWeightsAsUnderTorchrun(@TempDir Path folder) throws Exception {
        String python = System.getProperty("tests.python.models");
        var torchrun = new ProcessBuilder(
                        python,
                        "-m",
                        "torch.distributed.run",
                        "--nproc-per-node=2",
                        "--rdzv-backend=c10d",
                        "--rdzv-endpoint=127.0.0.1:0",
                        "--local-addr=127.0.0.1",
                        code.resolve("ddp.py").toString(),
                        folder.resolve("expected").toString())
                .redirectErrorStream(true);
        torchrun.environment()
                .put(
                        "GLOO_SOCKET_IFNAME",
                        NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                                .getName());
        Process reference = torchrun.start();
        String printed = reference.inputReader().readAllAsString();
        assertEquals(0, reference.waitFor(), printed);

        PythonProject torch = Python.project(code, python).preload("torch", "torch._dynamo");
        TWO.fit(
                mobula,
                "ddp",
                torch.trainScript("ddp.py", folder.resolve("actual").toString()));
        assertEquals(Files.readString(folder.resolve("expected")), Files.readString(folder.resolve("actual")));
        failure(TWO, torch.trainLoop("ddp:fail"), "rank 1 (", "ZeroDivisionError");
    }
}
