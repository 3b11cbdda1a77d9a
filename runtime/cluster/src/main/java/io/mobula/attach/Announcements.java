package io.mobula.attach;

import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.id.ProcessId;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The latest control events known to this node. Threads that push events to drivers read them here. Nothing is queued
 * for a slow driver: it gets what it lacks when it can receive it.
 */
final class Announcements {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition news = lock.newCondition();
    private final Supplier<PublishedState> published;

    Announcements(Supplier<PublishedState> published) {
        this.published = published;
    }

    /** Wakes the threads that wait for news. */
    void changed() {
        lock.lock();
        try {
            news.signalAll();
        } finally {
            lock.unlock();
        }
    }

    PublishedState latest() {
        return published.get();
    }

    boolean isDead(ProcessId process) {
        return latest().deaths().contains(process);
    }

    /** Returns the latest events. Waits until they go beyond {@code known} or the time is over. */
    PublishedState await(Progress known, long timeoutNanos) throws InterruptedException {
        lock.lock();
        try {
            long left = timeoutNanos;
            while (!latest().progress().isAheadOf(known) && left > 0) left = news.awaitNanos(left);
            return latest();
        } finally {
            lock.unlock();
        }
    }
}
