package io.mobula.system;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes the GNU C library return freed memory to the system. It has up to eight heaps for each CPU. Once a large buffer was freed,
 * each keeps twice that size at its end, where the JVM's own trimming does not reach. So a process grows as its threads come to use
 * more of those heaps.
 *
 * <p>Not for processes that run users' code: native libraries that allocate large blocks often would become slower.
 */
public final class NativeHeap {
    private static final int M_TRIM_THRESHOLD = -1;

    /** The library's first value. Setting it keeps the library from raising it. */
    private static final int KEPT_BYTES = 128 << 10;

    /** The call takes tens of milliseconds of CPU time, which the start of a process needs for itself. */
    private static final Duration DELAY = Duration.ofSeconds(20);

    private NativeHeap() {}

    /** Returns at once. Changes nothing with another C library. */
    public static void keepSmall() {
        Threads.virtual("mobula-native-heap").start(() -> {
            LockSupport.parkNanos(DELAY.toNanos());
            setThreshold();
        });
    }

    @SuppressWarnings("restricted") // allowed by --enable-native-access
    private static void setThreshold() {
        Linker linker = Linker.nativeLinker();
        Optional<MemorySegment> mallopt = linker.defaultLookup().find("mallopt");
        if (mallopt.isEmpty()) return;
        var twoInts = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
        try {
            int _ = (int) linker.downcallHandle(mallopt.get(), twoInts).invokeExact(M_TRIM_THRESHOLD, KEPT_BYTES);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
