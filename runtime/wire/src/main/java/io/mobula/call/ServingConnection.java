package io.mobula.call;

import io.mobula.system.LazyLogger;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/**
 * One connection of an accepted session with the thread that owns it. The thread reads frames and runs the tasks that
 * they bring. If a task takes long, the monitor gives the connection to another thread. So no frame waits behind a
 * task, and short tasks need no change of threads.
 */
final class ServingConnection {
    private static final Logger LOG = LazyLogger.of(ServingConnection.class);

    /** The number of tasks per tick up to which they count as long enough to wake a second thread. */
    private static final long WORTH_HELP = 8;

    private final AcceptedSession session;
    private final Wire wire;
    private final ReaderWork work;
    private final ReaderThreads spares;
    private final ReaderMonitor monitor;

    /**
     * A counter that is even while the connection's thread reads, and odd while it runs a task. The thread that first changes it from odd to even decides
     * who owns the connection.
     */
    private final AtomicLong beat = new AtomicLong();

    private final AtomicBoolean helped = new AtomicBoolean();
    private final AtomicLong batches = new AtomicLong();
    private volatile Thread owner = Thread.currentThread();

    // The values at the monitor's last tick.
    private long beatBefore = -1;
    private long batchesBefore = -1;

    ServingConnection(
            AcceptedSession session, Wire wire, ReaderWork work, ReaderThreads spares, ReaderMonitor monitor) {
        this.session = session;
        this.wire = wire;
        this.work = work;
        this.spares = spares;
        this.monitor = monitor;
    }

    void start() {
        spares.run(this::own);
    }

    private void own() {
        owner = Thread.currentThread();
        while (true) {
            boolean any = true;
            while (any) {
                long working = beat.get() + 1;
                beat.setRelease(working);
                any = runNext();
                if (!beat.compareAndSet(working, working + 1)) {
                    help();
                    return;
                }
            }
            session.flush();
            if (!readWork()) break;
            batches.incrementAndGet();
            monitor.wake();
        }
    }

    /** Runs the next task. Tasks report their own failures; any other exception must not end the thread that reads. */
    private boolean runNext() {
        if (monitor.isCrowded()) return false;
        try {
            return work.runNext();
        } catch (RuntimeException | Error e) {
            LOG.error("A piece of work of session {} with {} failed", session.id, session.peer(), e);
            return true;
        }
    }

    /**
     * Reads until the handler has received a frame. Signs of life and acknowledgements bring no tasks.
     *
     * @return false when the connection is closed or parked
     */
    private boolean readWork() {
        while (wire.isOpen()) {
            if (readNext()) return true;
            session.flush();
            if (session.parking.tryPark(wire, this::resume)) return false;
        }
        return false;
    }

    private boolean readNext() {
        session.reading.lock();
        try {
            return session.receiver.read(wire, session.parking.patienceNanos());
        } finally {
            session.releaseReading();
        }
    }

    private void resume() {
        monitor.add(session);
        passOn();
    }

    private void help() {
        do session.flush();
        while (runNext());
        session.flush();
    }

    /**
     * Called by a thread that is about to wait within a task. If it owns this connection, another thread continues to
     * read.
     */
    void leave() {
        long now = beat.get();
        if (owner == Thread.currentThread() && (now & 1) == 1 && beat.compareAndSet(now, now + 1)) passOn();
    }

    /** Starts another reading thread. If none can be started, closes the connection, so that the peer reconnects. */
    private void passOn() {
        try {
            start();
        } catch (RuntimeException | Error e) {
            LOG.error("Could not start reading from {}", session.peer(), e);
            session.cut();
        }
    }

    /**
     * A periodic check by the monitor.
     *
     * @return whether anything has happened since the last tick
     */
    boolean tick() {
        long now = beat.get();
        long batch = batches.get();
        boolean working = (now & 1) == 1;
        boolean moved = now != beatBefore || batch != batchesBefore;
        if (working && now == beatBefore && beat.compareAndSet(now, now + 1)) {
            monitor.noteHelp();
            passOn();
        } else if (working && batch == batchesBefore && (now - beatBefore) / 2 <= WORTH_HELP) {
            monitor.noteHelp();
            callHelper();
        }
        beatBefore = now;
        batchesBefore = batch;
        return moved || working;
    }

    private void callHelper() {
        if (!helped.compareAndSet(false, true)) return;
        try {
            spares.run(() -> {
                try {
                    help();
                } finally {
                    helped.set(false);
                }
            });
        } catch (RejectedExecutionException busy) { // all threads are busy: the owner runs the tasks itself
            helped.set(false);
        }
    }
}
