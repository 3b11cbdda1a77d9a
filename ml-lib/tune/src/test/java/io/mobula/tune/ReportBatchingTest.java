package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReportBatchingTest {
    private final ReportBatching batching = new ReportBatching();

    /** The sweep takes 100 ns for its answer. */
    private void answer(long nowNanos, int... trials) {
        batching.handedOver(nowNanos - 100);
        for (int trial : trials) batching.replied(trial, nowNanos);
    }

    @Test
    void waitsForQuickTrialsUntilTheyHaveReported() {
        answer(1_000, 1, 2);
        assertEquals(0, batching.waitNanos(1_000), "their pace is unknown");
        batching.reported(1, 1_010);
        batching.reported(2, 1_020);

        answer(2_000, 1, 2);
        batching.reported(1, 2_010);
        assertEquals(90, batching.waitNanos(2_010));
        batching.reported(2, 2_020);
        assertEquals(0, batching.waitNanos(2_020));
    }

    @Test
    void doesNotWaitForATrialThatWasSlow() {
        answer(1_000, 1);
        batching.reported(1, 1_010);
        answer(2_000, 1);
        assertEquals(0, batching.waitNanos(2_100));
        batching.reported(1, 2_500);

        answer(3_000, 1);
        assertEquals(0, batching.waitNanos(3_000));
    }
}
