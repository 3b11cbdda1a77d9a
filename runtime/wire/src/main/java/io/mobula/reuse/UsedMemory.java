package io.mobula.reuse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.util.Optional;

/**
 * The memory of this process after a garbage collection. It may grow a little, because the JVM compiles code and fills
 * its caches. The limits hold for all programs together.
 *
 * @param heapBytes the objects that have survived the collection
 * @param residentBytes all memory that no file backs, with the heap
 */
public record UsedMemory(long heapBytes, long directBytes, long residentBytes) {
    private static final long MIB = 1L << 20;
    private static final long MAX_HEAP_GROWTH_BYTES = 32 * MIB;
    private static final long MAX_DIRECT_GROWTH_BYTES = 16 * MIB;
    private static final long MAX_NATIVE_GROWTH_BYTES = 128 * MIB;

    static UsedMemory now() throws IOException {
        long heap = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage collected = pool.getCollectionUsage();
            if (pool.getType() == MemoryType.HEAP && collected != null) heap += collected.getUsed();
        }
        long direct = 0;
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
            if (pool.getName().equals("direct")) direct += pool.getMemoryUsed();
        return new UsedMemory(heap, direct, resident());
    }

    /** The bytes of this process that no file backs. */
    public static long resident() throws IOException {
        for (String line : Files.readAllLines(ProcessResources.SELF.resolve("status"), ISO_8859_1))
            if (line.startsWith("RssAnon:")) return Long.parseLong(line.replaceAll("\\D", "")) << 10;
        throw new IOException("/proc/self/status has no line RssAnon");
    }

    Optional<String> growthSince(UsedMemory before) {
        // The system does not say which pages belong to the heap, so all that it has reserved may be new.
        long outsideHeap =
                residentBytes - before.residentBytes - Runtime.getRuntime().totalMemory();
        return growth("heap", heapBytes - before.heapBytes, MAX_HEAP_GROWTH_BYTES)
                .or(() -> growth("direct", directBytes - before.directBytes, MAX_DIRECT_GROWTH_BYTES))
                .or(() -> growth("native", outsideHeap, MAX_NATIVE_GROWTH_BYTES));
    }

    private static Optional<String> growth(String kind, long bytes, long maxBytes) {
        return bytes > maxBytes
                ? Optional.of(bytes / MIB + " MiB more of " + kind + " memory are in use")
                : Optional.empty();
    }
}
