package io.mobula.serve.replica;

import io.mobula.serve.core.Vitals;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;

/** Measures the objects in the heap of this JVM that have survived a full collection. Thread safety: none. */
final class LiveHeap {
    private final Optional<Long> maxBytes;
    /** Only the pool of old objects takes a threshold. */
    private final Optional<MemoryPoolMXBean> pool = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(one -> one.getType() == MemoryType.HEAP
                    && one.isUsageThresholdSupported()
                    && one.isCollectionUsageThresholdSupported())
            .reduce((_, last) -> last);

    private final long startBytes;
    /** The result of the last collection before the start, which may not include the model. */
    private final Optional<Long> outdatedBytes;

    /** @param maxBytes above this size, a measurement first collects the garbage */
    LiveHeap(Optional<Long> maxBytes) {
        this.maxBytes = maxBytes;
        collectIfAboveLimit(usedBytes());
        startBytes = usedBytes();
        outdatedBytes = pool.map(old -> old.getCollectionUsage().getUsed());
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void collectIfAboveLimit(long bytes) {
        if (maxBytes.isPresent() && bytes > maxBytes.get()) System.gc();
    }

    Optional<Vitals.Memory> measure() {
        return pool.map(old -> {
            collectIfAboveLimit(old.getUsage().getUsed());
            long live = old.getCollectionUsage().getUsed();
            long total = old.getUsage().getMax();
            long used = outdatedBytes.equals(Optional.of(live)) ? startBytes : live;
            return new Vitals.Memory(used, used, total - live, total);
        });
    }
}
