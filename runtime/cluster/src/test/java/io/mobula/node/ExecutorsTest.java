package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RestartBackoff;
import io.mobula.call.Address;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.PushId;
import io.mobula.node.RunningBodies.Mark;
import io.mobula.node.RunningBodies.Unfinished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node starts executors and explains their exits. */
class ExecutorsTest {
    private static final long HEAP = 512L << 20;

    @Test
    void anExitIsExplainedByItsCauseAndLastOutput() {
        assertEquals(
                "its JVM ran out of memory with a heap of 512 MiB (executor.heap)",
                new ExecutorExit(3, List.of()).describe(HEAP));
        assertTrue(new ExecutorExit(137, List.of()).describe(HEAP).contains("killed (signal 9)"));
        assertTrue(new ExecutorExit(134, List.of()).describe(HEAP).contains("native code"));
        assertEquals(
                "its JVM ended with exit code 7; its last output: b / c / d",
                new ExecutorExit(7, List.of("a", "b", "\tc", "d")).describe(HEAP));
        assertEquals(
                "a task kept running long after it was interrupted, so its JVM was stopped",
                new ExecutorExit(ExecutorRole.OVERDUE, List.of("WARN it still runs")).describe(HEAP),
                "the cause says all");
    }

    @Test
    void theLinesOfAStackTraceExplainNothing() {
        assertTrue(ExecutorExit.explains("java.io.IOException: full"));
        assertTrue(ExecutorExit.explains("at noon"));
        for (String line :
                List.of("\tat job driver-2//a.B.write(B.java:7)", "  \tat a.B.write(B.java)", "\t... 12 more", " "))
            assertFalse(ExecutorExit.explains(line), line);
    }

    private static Unfinished ran(int task, long mebibytes, Mark mark) {
        return new Unfinished(push(task), Optional.empty(), mebibytes << 20, mark);
    }

    private static PushId push(int task) {
        return new PushId(ProcessId.driver(7), task, 1);
    }

    private static ExitBlame blaming(Cause cause, Integer... tasks) {
        return new ExitBlame(cause, Stream.of(tasks).map(ExecutorsTest::push).toList(), Optional.of(List.of()));
    }

    @Test
    void onlyTheBodyThatUsedUpTheMemoryIsBlamed() {
        ExitBlame.Reason memory = new ExecutorExit(3, List.of()).why();
        assertEquals(
                blaming(Cause.OUT_OF_MEMORY, 2),
                ExitBlame.of(memory, List.of(ran(1, 20, Mark.NONE), ran(2, 900, Mark.NONE)), HEAP));
        assertEquals(
                blaming(Cause.CRASHED, 1, 2),
                ExitBlame.of(
                        memory, List.of(ran(1, 400, Mark.NONE), ran(2, 500, Mark.NONE), ran(3, 1, Mark.NONE)), HEAP),
                "nobody can say which of the two it was");
        assertEquals(
                blaming(Cause.OUT_OF_MEMORY, 1),
                ExitBlame.of(memory, List.of(ran(1, 0, Mark.OUT_OF_MEMORY), ran(2, 900, Mark.NONE)), HEAP),
                "its own thread met the error");
    }

    @Test
    void aBodyThatAllocatedLittleIsNotBlamed() {
        ExitBlame.Reason memory = new ExecutorExit(3, List.of()).why();
        assertEquals(
                blaming(Cause.BLAMELESS),
                ExitBlame.of(memory, List.of(ran(1, 0, Mark.NONE), ran(2, 9, Mark.NONE)), HEAP));
        assertEquals(blaming(Cause.BLAMELESS), ExitBlame.of(memory, List.of(ran(1, 9, Mark.NONE)), HEAP));
        assertEquals(
                blaming(Cause.OUT_OF_MEMORY, 1),
                ExitBlame.of(ExitBlame.Reason.MACHINE_OUT_OF_MEMORY, List.of(ran(1, 9, Mark.NONE)), HEAP),
                "native memory is not counted");
    }

    @Test
    void aBodyThatDoesNotEndIsTheOnlyOneToBlame() {
        var actor = new ActorId(1, 2);
        var stuck = new Unfinished(push(2), Optional.of(actor), 0, Mark.OVERDUE);
        ExitBlame.Reason overdue = new ExecutorExit(ExecutorRole.OVERDUE, List.of()).why();
        assertEquals(
                new ExitBlame(Cause.CRASHED, List.of(push(2)), Optional.of(List.of(actor))),
                ExitBlame.of(overdue, List.of(ran(1, 20, Mark.NONE), stuck), HEAP));
        ExitBlame.Reason crash = new ExecutorExit(139, List.of()).why();
        assertEquals(
                blaming(Cause.CRASHED, 1, 2),
                ExitBlame.of(crash, List.of(ran(1, 20, Mark.NONE), ran(2, 1, Mark.NONE)), HEAP));
    }

    @Test
    void aProcessWithoutActivityIsStalled() {
        long second = StallTracker.CHECK_INTERVAL.toNanos();
        StallTracker still = StallTracker.first(new StallTracker.Sample(7, 0, false), 0);
        for (int i = 1; i < 25; i++) still = still.after(new StallTracker.Sample(7, 0, false), i * second);
        assertFalse(still.isTooLong());
        assertTrue(
                still.after(new StallTracker.Sample(7, 0, false), 25 * second).isTooLong());
        assertFalse(
                still.after(new StallTracker.Sample(8, 0, false), 25 * second).isTooLong(), "its pulse beats");
        assertFalse(
                still.after(new StallTracker.Sample(7, second / 2, false), 25 * second)
                        .isTooLong(),
                "it uses a CPU");
        assertFalse(
                still.after(new StallTracker.Sample(7, 0, true), 25 * second).isTooLong(), "it waits for a CPU");
        assertFalse(
                StallTracker.first(new StallTracker.Sample(7, 0, false), 0)
                        .after(new StallTracker.Sample(7, 0, false), 3_600 * second)
                        .isTooLong(),
                "the node stood still, too");
    }

    @Test
    void aNodeReadsTheHeartbeatOfAnExecutor(@TempDir Path folder) throws Exception {
        assertEquals(0, HeartbeatFile.read(folder));
        HeartbeatFile.start(folder);
        while (HeartbeatFile.read(folder) < 2) Thread.sleep(20);
    }

    @Test
    void aHeapThatStaysFullWhileTheCollectorWorksIsHopeless() {
        HeapPressure pressure = HeapPressure.NONE;
        for (int look = 0; look < 11; look++) pressure = pressure.after(99, 100, 0.9);
        assertFalse(pressure.isHopeless());
        assertTrue(pressure.after(99, 100, 0.9).isHopeless());
        assertFalse(pressure.after(99, 100, 0.1).isHopeless(), "a full heap is none, as long as work goes on");
        assertFalse(pressure.after(60, 100, 0.9).isHopeless());
    }

    @Test
    void repeatedDeathsIncreaseThePauseBeforeARestart() {
        long minute = Duration.ofMinutes(1).toNanos();
        RestartBackoff first = RestartBackoff.OF_PROCESS.after(0);
        assertEquals(Duration.ZERO, first.pause());
        RestartBackoff third = first.after(1).after(2);
        assertEquals(Duration.ofMillis(500), third.pause());
        RestartBackoff many = third;
        for (int i = 0; i < 50; i++) many = many.after(i);
        assertEquals(Duration.ofSeconds(30), many.pause());
        assertEquals(Duration.ZERO, many.after(50 + minute).pause(), "it lived for long");
    }

    @Test
    void aJobsProcessHasTheNodesFlagsAndSettingsButItsOwnHeapAndFolder() {
        var sources = new ConfigSources(
                Optional.empty(),
                List.of("executor.heap=96 MiB", "executor.flags=[\"-XX:+UseZGC\"]", "executor.niceness=5"),
                Map.of("mobula.node.name", "left"),
                Map.of());
        MobulaConfig config = MobulaConfig.load(sources);
        var command = new ExecutorCommand(
                Path.of("java"), "a.jar", List.of("-Xmx1g", "-XX:+UseSerialGC", "-Dmobula.node.name=left"), config);
        List<String> line = command.in(Path.of("/data/executors/3"));
        assertEquals(List.of("nice", "-n", "5", "java"), line.subList(0, 4));
        assertTrue(line.containsAll(List.of("-Xms40m", "-Xmx96m")), line.toString());
        assertTrue(line.contains("-XX:+UseZGC"), line.toString());
        assertTrue(line.contains("node.data-dir=/data/executors/3"), line.toString());
        assertTrue(line.indexOf("mobula.node.name=left") < line.indexOf("node.port=0"), "the last word counts");
        assertFalse(line.contains("-Xmx1g"), line.toString());
        assertFalse(line.contains("-XX:+UseSerialGC"), "two collectors are an error: " + line);
    }

    @Test
    void aJobsProcessUsesItsOwnAotCacheIfThereIsOne(@TempDir Path dist) throws IOException {
        String ofNode = "-XX:AOTCache=" + dist.resolve("mobula-node.aot");
        assertEquals(ofNode, ExecutorCommand.withOwnCache(ofNode));
        Path own = Files.createFile(dist.resolve("mobula-executor.aot"));
        assertEquals("-XX:AOTCache=" + own, ExecutorCommand.withOwnCache(ofNode));
    }

    @Test
    void anAssignmentTravelsInOneLine() {
        var given = new Assignment(
                ProcessId.driver(7), new Address.Unix(Path.of("/a folder/node.sock")), "t-1", 2, Optional.of("a-key"));
        assertEquals(given, Assignment.parse(given.line()));
        assertFalse(given.toString().contains("t-1"), "a ticket is nobody's business");
    }

    @Test
    void taskOutputIsStoredInTheNodesFolder() {
        assertEquals(Path.of("/data/output"), ExecutorFolder.output(Path.of("/data")));
        assertEquals(Path.of("/data/output"), ExecutorFolder.output(Path.of("/data/executors/3")));
    }
}
