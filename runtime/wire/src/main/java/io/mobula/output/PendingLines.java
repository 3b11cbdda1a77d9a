package io.mobula.output;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Queue of printed lines that wait to be sent to a driver. Tasks that print never wait: if the queue is full, lines are left out, and the driver gets their number instead.
 *
 * <p>Thread safety: any thread.
 */
public final class PendingLines {
    /** Largest size of the queue, or of a batch taken from it. */
    public record Bound(int lines, long chars) {}

    private final Bound bound;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notEmpty = lock.newCondition();

    // Guarded by the lock.
    private final ArrayDeque<Printed> queue = new ArrayDeque<>();
    private long chars;
    /** Number of lines left out after the last line in the queue. */
    private long leftOut;

    private boolean muted;

    PendingLines(Bound bound) {
        this.bound = bound;
    }

    void add(Printed.Line line) {
        lock.lock();
        try {
            if (muted) return;
            if (queue.size() >= bound.lines() || chars + sizeOf(line) > bound.chars()) {
                leftOut++;
                return;
            }
            addLeftOut();
            queue.add(line);
            chars += sizeOf(line);
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    private void addLeftOut() {
        if (leftOut == 0) return;
        queue.add(new Printed.LeftOut(leftOut));
        leftOut = 0;
    }

    private static long sizeOf(Printed printed) {
        return printed instanceof Printed.Line line
                ? line.text().length() + line.label().length()
                : 0;
    }

    /** Drops all lines, present and future, because the driver does not want them or is gone. */
    public void mute() {
        lock.lock();
        try {
            muted = true;
            queue.clear();
            leftOut = 0;
            notEmpty.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public boolean isMuted() {
        lock.lock();
        try {
            return muted;
        } finally {
            lock.unlock();
        }
    }

    /** Waits at most this long for a line, and not at all if the queue is muted. Returns whether there is a line. */
    public boolean await(long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (queue.isEmpty() && !muted && left > 0) left = notEmpty.awaitNanos(left);
            return !queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the oldest lines from the queue; empty if there are none. */
    public List<Printed> take(Bound most) {
        lock.lock();
        try {
            var taken = new ArrayList<Printed>();
            long size = 0;
            while (!queue.isEmpty() && taken.size() < most.lines() && size < most.chars()) {
                Printed next = queue.remove();
                size += sizeOf(next);
                taken.add(next);
            }
            chars -= size;
            if (queue.isEmpty() && leftOut > 0) {
                taken.add(new Printed.LeftOut(leftOut));
                leftOut = 0;
            }
            return taken;
        } finally {
            lock.unlock();
        }
    }
}
