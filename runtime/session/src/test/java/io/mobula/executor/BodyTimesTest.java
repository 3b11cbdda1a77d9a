package io.mobula.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BodyTimesTest {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private final BodyTimes times = new BodyTimes();

    @Test
    void aWaitGoesOnAfterAWaitInsideItHasEnded() {
        times.beginWait();
        times.beginWait();
        times.endWait();
        assertTrue(times.waitNanos(System.nanoTime() + HOUR_NANOS) >= HOUR_NANOS);
        times.endWait();
        assertTrue(times.waitNanos(System.nanoTime() + HOUR_NANOS) < HOUR_NANOS);
    }

    @Test
    void callsAndWaitsInsideAWaitAddNoTime() {
        times.beginWait();
        times.passCallOn().accept(1);
        times.addWait(HOUR_NANOS);
        times.endWait();
        assertEquals(0, times.moveNanos());
        assertTrue(times.waitNanos(System.nanoTime()) < HOUR_NANOS);
    }
}
