package io.mobula.control.log;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes the thread that sends entries to one follower, but not before the follower's pause is over.
 *
 * <p>A signal is kept until the next timed wait. Ratis' own class drops a signal that comes just before a wait, and the
 * entry then waits for the next heartbeat.
 *
 * <p>Thread safety: one thread waits; any thread signals.
 */
final class SendSignal extends AwaitForSignal {
    private final LongSupplier pauseLeftNanos;
    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private boolean isSignalled;

    /** @param pauseLeftNanos gives zero or less if the follower has no pause. It is asked again at each signal */
    SendSignal(String name, LongSupplier pauseLeftNanos) {
        super(name);
        this.pauseLeftNanos = pauseLeftNanos;
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        lock.lock();
        try {
            long leftNanos = unit.toNanos(time);
            while (!isSignalled && leftNanos > 0) leftNanos = changed.awaitNanos(leftNanos);
            for (long nanos = pauseLeftNanos.getAsLong(); nanos > 0; nanos = pauseLeftNanos.getAsLong()) {
                var _ = changed.awaitNanos(nanos);
            }
            boolean wasSignalled = isSignalled;
            isSignalled = false;
            return wasSignalled;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void signal() {
        super.signal(); // for waits without a limit
        lock.lock();
        try {
            // After the first signal, the thread wakes by itself at the end of the pause.
            if (pauseLeftNanos.getAsLong() <= 0 || !isSignalled) changed.signal();
            isSignalled = true;
        } finally {
            lock.unlock();
        }
    }
}
