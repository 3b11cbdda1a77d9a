package io.mobula.session.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.MapBatch;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatchSizeTest {
    private static final long MAX_BYTES = 8 << 20;
    private static final long SECOND = 1_000_000_000;

    private static MapBatch.Answer answer(int items, long bytesEach, long nanosEach, long setupNanos) {
        return new MapBatch.Answer(new byte[items], items * bytesEach, items * nanosEach, setupNanos, Optional.empty());
    }

    @Test
    void followsChangingItemsAndNeverPassesALimit() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new SplittableRandom(seed);
            BatchSize size = BatchSize.FIRST;
            for (int phase = 0; phase < 5; phase++) {
                long nanos = (long) Math.pow(10, random.nextDouble(0, 12));
                long bytes = (long) Math.pow(10, random.nextDouble(1.5, 8));
                long best = Math.max(1, Math.min(BatchSize.TARGET_NANOS / nanos, MAX_BYTES / bytes));
                for (int batch = 0; batch < 7; batch++) {
                    long before = size.items();
                    size = size.after(answer(size.items(), bytes, nanos, 0), MAX_BYTES);
                    assertTrue(size.items() <= Math.min(best, before * BatchSize.MAX_GROWTH), "seed " + seed);
                }
                assertEquals(best, size.items(), "seed " + seed);
            }
        }
    }

    @Test
    void aSmallQuickBatchChangesNothing() {
        var size = new BatchSize(1_000, BatchSize.TARGET_NANOS);

        assertEquals(size, size.after(answer(1, 32, 0, 0), MAX_BYTES));
    }

    @Test
    void aFunctionThatLoadsSlowlyGetsLongerBatches() {
        assertEquals(new BatchSize(10, 10 * SECOND), BatchSize.FIRST.after(answer(2, 32, SECOND, SECOND), MAX_BYTES));
    }
}
