package io.mobula.attach.message;

import io.mobula.report.ClusterMemory;
import io.mobula.report.ClusterMemory.Held;
import io.mobula.report.ClusterMemory.Sum;
import io.mobula.store.HeldObject;
import io.mobula.store.StoreReport;
import io.mobula.store.StoreStats;
import java.util.Locale;

/** Describes a node's object store for {@code mobula memory}. */
public final class MemoryReports {
    /** The largest number of objects in one answer. */
    static final int MAX_OBJECTS = 10_000;

    private MemoryReports() {}

    public static ClusterMemory.Node of(String node, StoreReport report) {
        StoreStats stats = report.stats();
        return new ClusterMemory.Node(
                node,
                true,
                report.memory(),
                stats.capacityBytes(),
                stats.usedBytes(),
                stats.warmBytes(),
                sum(report.primaries()),
                sum(report.copies()),
                sum(report.pinned()),
                sum(report.spilled()),
                stats.spill().files(),
                stats.spill().fileBytes(),
                stats.spill().capacityBytes(),
                report.waiting(),
                stats.evicted(),
                report.restored(),
                report.lost(),
                report.top().stream().map(MemoryReports::held).toList());
    }

    private static Sum sum(StoreReport.Sum sum) {
        return new Sum(sum.objects(), sum.bytes());
    }

    private static Held held(HeldObject held) {
        return new Held(
                held.key().toString(),
                held.key().ref().owner().toString(),
                word(held.kind()),
                word(held.place()),
                held.sizeBytes(),
                held.maker(),
                held.age().toMillis(),
                held.pins(),
                held.pinnedBy());
    }

    /** For example {@code memory and disk}. */
    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
