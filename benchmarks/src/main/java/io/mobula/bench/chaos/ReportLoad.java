package io.mobula.bench.chaos;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/** Sends reports to an actor that may be killed and restarted. Checks that it has counted each acknowledged report exactly once. */
final class ReportLoad extends Load {
    private final ActorHandle<ReportCounter> counter;
    private final BitSet acknowledged = new BitSet();

    ReportLoad(Mobula mobula) {
        super("reports to an actor", 16);
        counter = mobula.actor()
                .name("report-counter")
                .maxRestarts(-1)
                .maxRetries(1_000)
                .start(ReportCounter::new);
    }

    @Override
    ObjectRef<Long> submit(long index) {
        int report = Math.toIntExact(index);
        return counter.call(actor -> actor.report(report));
    }

    @Override
    Long expected(long index) {
        return index;
    }

    @Override
    void acknowledged(long index) {
        acknowledged.set(Math.toIntExact(index));
    }

    @Override
    void run(BooleanSupplier keepRunning) {
        super.run(keepRunning);
        ReportCounter.State counted = counter.call(ReportCounter::state).get();
        BitSet lost = (BitSet) acknowledged.clone();
        lost.andNot(BitSet.valueOf(counted.reported()));
        if (!lost.isEmpty()) violations.add(lost.cardinality() + " acknowledged reports were lost: " + lost);
        if (counted.duplicates() > 0) violations.add(counted.duplicates() + " reports were counted twice");
    }

    @Override
    void end() {
        counter.stop().get();
    }
}
