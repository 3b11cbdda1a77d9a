package io.mobula.report;

import java.util.Comparator;

/**
 * One attempt of a task on a time axis, or with the state {@code FETCHING} one fetch of an object.
 *
 * @param startMicros since 1970
 * @param waitNanos as in {@link Span}
 * @param moveNanos as in {@link Span}
 */
public record TaskBar(String name, TaskRow.State state, long startMicros, long nanos, long waitNanos, long moveNanos) {
    public static final Comparator<TaskBar> SLOWEST_FIRST =
            Comparator.comparingLong(TaskBar::busyNanos).reversed();

    /** The time in which the task did not wait. */
    public long busyNanos() {
        return Math.max(0, nanos - waitNanos);
    }

    public long endMicros() {
        return startMicros + nanos / 1_000;
    }

    public TaskBar shifted(long micros) {
        return new TaskBar(name, state, startMicros + micros, nanos, waitNanos, moveNanos);
    }

    TaskBar ended() {
        return state.runs()
                ? new TaskBar(name, TaskRow.State.CANCELLED, startMicros, nanos, waitNanos, moveNanos)
                : this;
    }
}
