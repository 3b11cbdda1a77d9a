package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Cause;
import io.mobula.report.Load;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskRow.State;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JobTallyTest {
    private static final long SECOND = 1_000_000_000;

    private final JobTally tally = new JobTally();

    /** The report after one more second. */
    private JobReport report(TaskBar... running) {
        var present = new JobTally.Present();
        for (TaskBar bar : running) present.running.add(new JobTally.Running(bar, 2));
        return tally.report(new JobTally.Header("driver-1", "driver-1", 1, 0, 1_000), tally.ended(), present);
    }

    private static TaskBar task(String name, State state, long nanos, long waitNanos) {
        return new TaskBar(name, state, 0, nanos, waitNanos, 0);
    }

    @Test
    void aLongTaskAddsToEachSecondOfItsRunAndNotAgainAtItsEnd() {
        Load first = report(task("fit", State.RUNNING, SECOND, 0)).latest().load();
        Load second = report(task("fit", State.RUNNING, 2 * SECOND, SECOND / 4))
                .latest()
                .load();
        tally.ran(task("fit", State.FINISHED, 5 * SECOND / 2, SECOND / 4), 2);
        Load third = report().latest().load();
        assertEquals(List.of(1.0, 0.75, 0.5), List.of(first.computing(), second.computing(), third.computing()));
        assertEquals(List.of(0.0, 0.25, 0.0), List.of(first.waiting(), second.waiting(), third.waiting()));
        assertEquals(1, third.cpus());
    }

    @Test
    void manyNamesAndErrorsKeepTheirSumsInABoundedReport() {
        for (int i = 0; i < 5_000; i++) {
            tally.submitted("file " + i);
            tally.ran(task("file " + i, State.FINISHED, i, 0), 1);
            tally.failed("file " + i, ErrorTrace.ofText("error " + "x".repeat(i % 50)));
        }
        JobReport report = report();
        assertEquals(JobReport.MAX_GROUPS + 1, report.groups().size());
        assertEquals(
                5_000,
                report.groups().stream()
                        .mapToLong(group -> group.submitted().total())
                        .sum());
        assertEquals(JobReport.MAX_ROWS + 1, report.errors().size());
        assertEquals(5_000, report.errors().stream().mapToLong(Cause::count).sum());
        assertEquals(JobReport.MAX_ROWS, report.slowest().size());
        assertEquals("file 4999", report.slowest().getFirst().name());
    }

    @Test
    void errorsOfOneTaskThatDifferInDetailsHaveOneCause() {
        tally.failed("read", ErrorTrace.ofText("KeyError: 'paris' in row 12 of data/france.csv"));
        tally.failed("read", ErrorTrace.ofText("KeyError: 'rome' in row 3 of data/italy.csv"));
        tally.failed("read", ErrorTrace.ofText("ValueError: 'rome' in row 3"));
        tally.failed("fit", ErrorTrace.ofText("ValueError: 'rate' in row 3"));
        assertEquals(
                List.of(
                        cause("KeyError: 'paris' in row 12 of data/france.csv", "read", 2, true),
                        cause("ValueError: 'rome' in row 3", "read", 1, false),
                        cause("ValueError: 'rate' in row 3", "fit", 1, false)),
                report().errors());
    }

    @Test
    void rareErrorsDoNotHideALaterFrequentOne() {
        for (int i = 0; i < 30; i++) tally.failed("read", ErrorTrace.ofText("no header in " + "x".repeat(i)));
        for (int i = 0; i < 100; i++) tally.failed("save", ErrorTrace.ofText("The disk is full"));
        List<Cause> errors = report().errors();
        assertEquals(cause("The disk is full", "save", 100, false), errors.getFirst());
        assertEquals(Cause.others(21), errors.getLast());
    }

    @Test
    void aCrashCountsOnceAndBeforeTheTasksThatNeededIt() {
        var crash = new Outcome.Failed(new Failure.MayHaveRun(ProcessId.driver(1), "exit code 3"));
        for (int i = 0; i < 5; i++) tally.ended("sum", crash, false);
        tally.ended("read", crash, true);
        assertEquals(
                List.of(
                        cause("Lost its process: exit code 3", "read", 1, false),
                        cause(Cause.NOT_RUN, "sum", 5, false)),
                report().errors());
    }

    private void capture(int bytesBefore, long seed) {
        byte[] value = new byte[300_000];
        new Random(seed).nextBytes(value);
        byte[] captures = new byte[bytesBefore + value.length];
        System.arraycopy(value, 0, captures, bytesBefore, value.length);
        tally.captured("fit", MemorySegment.ofArray(captures));
    }

    @Test
    void aValueIsKnownAgainBehindOtherArgumentsButAnotherOfItsSizeIsNot() {
        capture(3, 1);
        capture(3, 2);
        assertEquals(0, report().groups().getFirst().submitted().repeats());
        capture(3, 2);
        capture(11, 2);
        assertEquals(2, report().groups().getFirst().submitted().repeats());
    }

    @Test
    void valuesThatAreMostlyZerosAreAlikeOnlyIfTheirOtherPartsAre() {
        for (int mask : List.of(1, 2, 3, 3)) {
            byte[] value = new byte[9_000_000];
            for (int row = 0; row < 60; row++) value[100_000 * mask + 3_000 * row + 300] = 1;
            tally.captured("area", MemorySegment.ofArray(value));
        }
        assertEquals(1, report().groups().getFirst().submitted().repeats());
    }

    @Test
    void errorsWithALineAreGroupedByTheirClassAndLine() {
        tally.failed("read", new ErrorTrace("KeyError: city", "KeyError", "read.py:3", "first"));
        tally.failed("read all", new ErrorTrace("KeyError: no such town", "KeyError", "read.py:3", "second"));
        tally.failed("read", new ErrorTrace("KeyError: city", "KeyError", "read.py:7", "third"));
        tally.failed("read", new ErrorTrace("TypeError: city", "TypeError", "read.py:3", "fourth"));
        assertEquals(
                List.of(
                        new Cause("KeyError: city", "KeyError", "read.py:3", "first", "read", 2, true),
                        new Cause("KeyError: city", "KeyError", "read.py:7", "third", "read", 1, false),
                        new Cause("TypeError: city", "TypeError", "read.py:3", "fourth", "read", 1, false)),
                report().errors());
    }

    private static Cause cause(String text, String task, long count, boolean isVaried) {
        return new Cause(text, "", "", "", task, count, isVaried);
    }
}
