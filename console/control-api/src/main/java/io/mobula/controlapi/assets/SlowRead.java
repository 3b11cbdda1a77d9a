package io.mobula.controlapi.assets;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the answer of the last slow read for five times as long as it took, so that pages which poll do not keep the
 * server busy. A quick read is never kept. Reads take turns, which also limits their memory.
 *
 * <p>Thread safety: any thread.
 */
final class SlowRead<T> {
    private static final long SLOW_NANOS = Duration.ofMillis(500).toNanos();
    private static final int KEPT_TIMES = 5;

    private record Kept<T>(String question, T answer, long untilNanos) {}

    private final LongSupplier nanoTime;
    private @Nullable Kept<T> kept;

    SlowRead(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized T get(String question, Supplier<T> read) {
        long start = nanoTime.getAsLong();
        if (kept != null && start - kept.untilNanos >= 0) kept = null;
        if (kept != null && kept.question.equals(question)) return kept.answer;
        T answer = read.get();
        long end = nanoTime.getAsLong();
        if (end - start >= SLOW_NANOS) kept = new Kept<>(question, answer, end + KEPT_TIMES * (end - start));
        return answer;
    }
}
