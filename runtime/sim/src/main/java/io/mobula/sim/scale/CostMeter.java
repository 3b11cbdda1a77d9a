package io.mobula.sim.scale;

import io.mobula.core.id.ProcessId;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Adds up the {@link Costs} of one measurement. */
final class CostMeter {
    /** The node that no driver uses. */
    static final ProcessId BYSTANDER = ProcessId.node(2, 1);

    /** Whether a measurement includes what an idle cluster does as well: regular heartbeats, their answers without news, and the leader's ticks. */
    enum Routine {
        INCLUDED,
        LEFT_OUT,
        /** Nothing is measured, so no message has to be encoded. */
        NOTHING_MEASURED
    }

    private static final class Sum {
        long messages;
        long bytes;

        void add(long moreMessages, long moreBytes) {
            messages += moreMessages;
            bytes += moreBytes;
        }

        Costs.Traffic traffic() {
            return new Costs.Traffic((double) messages, (double) bytes);
        }
    }

    private final LongSupplier clockNanos;
    private final Routine routine;
    private final Sum leader = new Sum();
    private final Sum attached = new Sum();
    private final Sum tasks = new Sum();
    private final Sum bystander = new Sum();
    private long dials;
    private long tasksNanos;
    private long leaderNanos;
    private long bystanderNanos;

    CostMeter(LongSupplier clockNanos, Routine routine) {
        this.clockNanos = clockNanos;
        this.routine = routine;
    }

    static CostMeter off() {
        return new CostMeter(() -> 0, Routine.NOTHING_MEASURED);
    }

    boolean isOn() {
        return routine != Routine.NOTHING_MEASURED;
    }

    boolean includesRoutine() {
        return routine == Routine.INCLUDED;
    }

    void withLeader(ProcessId node, long messages, long bytes) {
        leader.add(messages, bytes);
        if (node.equals(BYSTANDER)) bystander.add(messages, bytes);
    }

    void withAttached(long messages, long bytes) {
        attached.add(messages, bytes);
    }

    void aboutTasks(ProcessId to, long bytes) {
        tasks.add(1, bytes);
        if (to.equals(BYSTANDER)) bystander.add(1, bytes);
    }

    void dialed() {
        dials++;
    }

    <T> T inLeader(Supplier<T> work) {
        long start = start();
        T result = work.get();
        leaderNanos += clockNanos.getAsLong() - start;
        return result;
    }

    void inTasks(Runnable work) {
        long start = start();
        work.run();
        tasksNanos += clockNanos.getAsLong() - start;
    }

    void inBystander(Runnable work) {
        long start = start();
        work.run();
        bystanderNanos += clockNanos.getAsLong() - start;
    }

    /** The time now, plus the time of one reading of the clock, which may be longer than the work that it measures. */
    private long start() {
        long before = clockNanos.getAsLong();
        long now = clockNanos.getAsLong();
        return now + (now - before);
    }

    Costs costs() {
        var times = new Costs.Times((double) Math.max(0, leaderNanos), (double) Math.max(0, tasksNanos), (double)
                Math.max(0, bystanderNanos));
        return new Costs(
                leader.traffic(), attached.traffic(), tasks.traffic(), bystander.traffic(), (double) dials, times);
    }
}
