package io.mobula.session.keys;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Says when keys should sleep to free the heap. Thread safety: any thread. */
final class HeapWatch {
    /** The share of the heap that long-lived objects may take. */
    private static final double MAX_SHARE = 0.6;

    /** The pools for long-lived objects are those that support a threshold. */
    private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();

    /** Each collection clears it. Without one, keys that sleep would not show in the use of the heap. */
    private final AtomicReference<WeakReference<Object>> sinceCollection = new AtomicReference<>(marker());

    private static WeakReference<Object> marker() {
        return new WeakReference<>(new Object());
    }

    /** True at most once after each collection. */
    boolean isShort() {
        WeakReference<Object> marker = sinceCollection.get();
        if (!marker.refersTo(null) || !sinceCollection.compareAndSet(marker, marker())) return false;
        long used = pools.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
        return used > MAX_SHARE * Runtime.getRuntime().maxMemory();
    }
}
