package io.mobula.watch;

import io.mobula.core.host.HostCensus;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.executor.BodyRun;
import io.mobula.process.LocalProcess;
import io.mobula.report.Span;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskRow.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the running tasks and the spans of a job on the time axis of this machine. */
final class TaskBars {
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long ZERO_MICROS = TaskRows.Now.read().zeroMicros();

    private TaskBars() {}

    /** At most {@code most} running tasks, and as many of the latest spans. */
    static List<TaskBar> latest(ProcessId job, int most, LocalProcess process, SpanRing spans) {
        var bars = new ArrayList<TaskBar>();
        if (most == 0) return bars;
        long zeroMicros = TaskRows.Now.read().zeroMicros();
        for (Span span : spans.latestOf(job, most)) bars.add(of(span, zeroMicros));
        HostCensus census = process.reports()
                .census(
                        (task, phase) -> phase == HostCensus.Phase.RUNNING
                                && task.push.job().equals(job)
                                && !TaskRows.isUnlisted(task),
                        most);
        for (HostCensus.Seen seen : census.seen())
            running(seen.task()).ifPresent(bar -> bars.add(bar.shifted(zeroMicros - ZERO_MICROS)));
        return bars;
    }

    /** Empty if the body has not begun, or is among the ended ones. */
    static Optional<TaskBar> running(HostedTask task) {
        return task.run instanceof BodyRun run && run.startNanos() != 0 && !run.times.isCounted()
                ? Optional.of(of(task, State.RUNNING, run.startNanos(), System.nanoTime()))
                : Optional.empty();
    }

    static TaskBar of(HostedTask task, State state, long startNanos, long endNanos) {
        return new TaskBar(
                JobTally.cut(TaskRows.name(task)),
                state,
                ZERO_MICROS + startNanos / NANOS_PER_MICRO,
                endNanos - startNanos,
                waitNanos(task, endNanos),
                moveNanos(task));
    }

    static long waitNanos(HostedTask task, long nowNanos) {
        return task.run instanceof BodyRun run ? run.times.waitNanos(nowNanos) : 0;
    }

    static long moveNanos(HostedTask task) {
        return task.run instanceof BodyRun run ? run.times.moveNanos() : 0;
    }

    private static TaskBar of(Span span, long zeroMicros) {
        boolean isFetch = span.kind() == Span.Kind.FETCH;
        return new TaskBar(
                span.name(),
                isFetch ? State.FETCHING : Endings.state(span.ending()),
                zeroMicros + span.startNanos() / NANOS_PER_MICRO,
                span.nanos(),
                span.waitNanos(),
                isFetch ? span.nanos() : span.moveNanos());
    }
}
