package io.mobula.bench.chaos;

import io.mobula.api.Restorable;
import java.util.BitSet;

/** An actor that records numbered reports and counts duplicates. After a restart it continues from its snapshot. */
final class ReportCounter implements Restorable<ReportCounter.State> {
    /**
     * The snapshot of the counter.
     *
     * @param reported the numbers of the received reports, as {@link BitSet#toLongArray} gives them
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares snapshots
    record State(long[] reported, long duplicates) {}

    private BitSet reported = new BitSet();
    private long duplicates;

    long report(int index) {
        if (reported.get(index)) duplicates++;
        reported.set(index);
        return index;
    }

    State state() {
        return new State(reported.toLongArray(), duplicates);
    }

    @Override
    public State snapshot() {
        return state();
    }

    @Override
    public void restore(State state) {
        reported = BitSet.valueOf(state.reported());
        duplicates = state.duplicates();
    }
}
