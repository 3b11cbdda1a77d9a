package io.mobula.control.log;

import static java.util.concurrent.TimeUnit.DAYS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SendSignalTest {
    @Test
    void keepsASignalForOneWait() throws Exception {
        var signal = new SendSignal("follower", () -> 0);
        signal.signal();
        assertTrue(signal.await(1, DAYS));
        assertFalse(signal.await(0, DAYS));
    }

    @Test
    void aPauseEndsWithoutAnotherSignal() throws Exception {
        var pauseNanos = new AtomicLong(5);
        var signal = new SendSignal("follower", pauseNanos::decrementAndGet);
        signal.signal();
        assertTrue(signal.await(1, DAYS));
        assertEquals(0, pauseNanos.get());
    }

    @Test
    void aFollowerThatIsNeededAgainLeavesItsPause() throws Exception {
        var pauseNanos = new AtomicLong(DAYS.toNanos(1));
        var asked = new Semaphore(0);
        var signal = new SendSignal("follower", () -> {
            long nanos = pauseNanos.get();
            asked.release();
            return nanos;
        });
        signal.signal();
        var sender = new FutureTask<>(() -> signal.await(0, DAYS));
        Thread.startVirtualThread(sender);
        asked.acquire(2); // by the signal, and by the sender
        assertFalse(sender.isDone());

        pauseNanos.set(0);
        signal.signal();
        assertTrue(sender.get());
    }
}
