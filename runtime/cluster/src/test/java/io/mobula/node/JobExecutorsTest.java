package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.access.Confinement;
import io.mobula.api.Secret;
import io.mobula.call.Address;
import io.mobula.code.Manifest;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.control.InMemoryControl;
import io.mobula.control.client.JobSpec;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Selector;
import io.mobula.output.PendingLines;
import io.mobula.output.TaskOutputs;
import io.mobula.report.Span;
import io.mobula.watch.EventLog;
import io.mobula.watch.SpanRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which jobs get an executor. No node listens, so every executor exits soon. */
class JobExecutorsTest {
    private static final ProcessId JOB = Sample.DRIVER;
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path folder;

    private final NodeDescription description = new NodeDescription(
            "one", "host", "", "", new Demand(List.of(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY))), 1);
    private final InMemoryControl control = new InMemoryControl(description);
    private final SpanRing spans = SpanRing.inMemory(8);
    private EventLog events;
    private TaskOutputs outputs;

    @BeforeEach
    void open() throws IOException {
        events = EventLog.open(folder.resolve("events"), "one");
        outputs = TaskOutputs.open(
                folder.resolve("output"),
                0,
                new TaskOutputs.Limits(1 << 20, 1 << 20, new PendingLines.Bound(100, 10_000)));
        control.startJob(new JobSpec("job", control.self(), new Manifest(List.of()), JobShare.USUAL));
    }

    @AfterEach
    void close() {
        outputs.close();
        events.close();
        control.close();
    }

    private JobExecutors executors(String... flags) throws IOException {
        var all =
                new ArrayList<>(List.of("-Xlog:gc:file=" + Files.createDirectories(folder.resolve("started")) + "/%p"));
        all.addAll(List.of(flags)); // the JVM ignores arguments after -version
        MobulaConfig config = MobulaConfig.load(ConfigSources.none()
                .withOverrides(List.of(
                        "node.data-dir=" + folder,
                        "executor.spares=0",
                        "executor.flags=[\"" + String.join("\", \"", all) + "\"]")));
        var nobody = new Address.Unix(folder.resolve("nobody.sock"));
        return new JobExecutors(
                new JobExecutors.Node(
                        config,
                        description,
                        nobody,
                        events,
                        outputs,
                        spans,
                        (_, name) -> Secret.read(name),
                        new Confinement("token", Map.of()),
                        _ -> {}),
                control);
    }

    private long started() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("started"))) {
            return files.count();
        }
    }

    private static void until(String claim, Callable<Boolean> holds) throws Exception {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (!holds.call()) {
            if (System.nanoTime() > end) throw new AssertionError("never: " + claim);
            Thread.sleep(5);
        }
    }

    @Test
    void aJobWhoseExecutorExitedNormallyGetsAnother() throws Exception {
        try (JobExecutors executors = executors("-version")) {
            executors.ensureStarted(JOB);
            until("a second process was started", () -> started() >= 2);
            assertEquals(0, events.last(), "nothing to tell of");
        }
    }

    @Test
    void aNodeKeepsTheSpansOfAProcessThatHasEnded() throws Exception {
        try (JobExecutors executors = executors("-version")) {
            SpanRing left = SpanRing.inFile(ExecutorFolder.of(folder, 1).path(), 8);
            left.fetched("an object", 3, 10, 20, Span.Ending.FINISHED);
            executors.ensureStarted(JOB);
            until("the node has the span", () -> !spans.latest(8).isEmpty());
            assertEquals("an object", spans.latest(8).getFirst().id());
        }
    }

    @Test
    void aJobThatCameToADrainedNodeGetsItsProcessAfterwards() throws Exception {
        try (JobExecutors executors = executors("-version")) {
            executors.draining(true);
            executors.ensureStarted(JOB);
            assertEquals(0, executors.running());
            executors.draining(false);
            until("a process was started", () -> started() >= 1);
        }
    }

    @Test
    void aDriverThatWasDeclaredDeadAndDialsAgainGetsNoProcess() throws Exception {
        try (JobExecutors executors = executors("-version")) {
            executors.endJob(JOB);
            executors.ensureStarted(JOB);
            assertEquals(0, executors.running());
            executors.resumeJob(JOB);
            assertEquals(0, executors.running(), "its detached actor may be on another node");
            executors.wanted(JOB);
            until("a process was started", () -> started() >= 1);
        }
    }

    @Test
    void aJobThatSeemsToHaveEndedGetsItsProcessOnceItsDetachedActorIsKnown() throws Exception {
        try (JobExecutors executors = executors()) {
            executors.endJob(JOB);
            executors.wanted(JOB);
            assertEquals(0, executors.running());
            executors.resumeJob(JOB);
            assertEquals(1, executors.running());
        }
    }

    @Test
    void theProcessOfAJobThatLingersStaysThoughItsDriverIsDead() throws Exception {
        control.ask(new DirectoryRequest.CreateActor(
                Sample.Spec.of(1).named("a").asDetached().spec(), Sample.FACTORY));
        try (JobExecutors executors = executors()) {
            executors.ensureStarted(JOB);
            control.driverDied(JOB, Cause.LEFT, "done");
            executors.endJob(JOB);
            executors.resumeJob(JOB);
            until("its end is told, for nobody has asked for it", () -> events.last() > 0);
        }
    }
}
