package io.mobula.watch;

import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow.State;
import java.util.concurrent.TimeUnit;

/** Gives the tasks of this process their positions in the list of the cluster. */
final class TaskOrder {
    /** Turns {@code System.nanoTime()} into a time since 1970. It is read once, so that positions never move. */
    private static final long ZERO_NANOS =
            TimeUnit.MICROSECONDS.toNanos(TaskRows.Now.read().zeroMicros());

    private TaskOrder() {}

    /**
     * The oldest come first.
     *
     * @param sinceNanos 0 if unknown
     */
    static TaskPosition hosted(HostedTask task, State state, long sinceNanos) {
        return TaskPosition.of(state, sinceNanos == 0 ? key(task.owner) : ZERO_NANOS + sinceNanos, task.push.task());
    }

    /** The position before the tasks that wait at this owner. They follow it in the order of their numbers. */
    static TaskPosition pending(ProcessId owner) {
        return TaskPosition.of(State.QUEUED, key(owner), 0);
    }

    /** The latest come first. */
    static TaskPosition ended(long endNanos, long idLow) {
        return TaskPosition.of(State.FINISHED, -(ZERO_NANOS + endNanos), idLow);
    }

    /** A hash of the process that is larger than any time. */
    private static long key(ProcessId process) {
        long hash = process.toString().chars().asLongStream().reduce(0, (sum, next) -> sum * 1_000_003 + next);
        return (hash & Long.MAX_VALUE) | (1L << (Long.SIZE - 2));
    }
}
