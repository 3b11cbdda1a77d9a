package io.mobula.call;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * Checks the accepted sessions that are not parked at every tick, on one thread per process. Sleeps while all are quiet, and never blocks
 * on a socket.
 */
final class ReaderMonitor implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(ReaderMonitor.class);
    private static final long TICK_NANOS = 200_000;

    /** The interval while the sessions' threads need no help. Each tick interrupts a task if all CPUs are busy. */
    private static final long SLOW_TICK_NANOS = 10 * TICK_NANOS;

    /** The number of ticks without help for a session before it slows down. */
    private static final int SLOW_AFTER = 100;

    /** The number of quiet ticks before it sleeps. */
    private static final int SLEEP_AFTER = 50;

    /** The number of threads that waiting tasks may hold, beyond one for each session. */
    private static final int MOST_KEPT = 24;

    private final Set<AcceptedSession> sessions = ConcurrentHashMap.newKeySet();
    private final Thread thread = Threads.daemon("reader-monitor").unstarted(this::run);
    private final ReaderThreads spares;
    private volatile boolean crowded;
    private volatile boolean asleep;
    private volatile boolean closed;
    private int ticksWithoutHelp; // used by the monitor thread

    ReaderMonitor(ReaderThreads spares) {
        this.spares = spares;
    }

    /**
     * Whether waiting tasks hold too many threads. Reading threads then run no tasks and leave them to the workers,
     * whose number is limited.
     */
    boolean isCrowded() {
        return crowded;
    }

    void start() {
        thread.start();
    }

    void add(AcceptedSession session) {
        sessions.add(session);
        wake();
    }

    void remove(AcceptedSession session) {
        sessions.remove(session);
    }

    void wake() {
        if (!asleep) return;
        asleep = false;
        LockSupport.unpark(thread);
    }

    /** Called within a tick that has written frames or started a thread for a session. */
    void noteHelp() {
        ticksWithoutHelp = 0;
    }

    private void run() {
        int quiet = 0;
        while (!closed) {
            quiet = tick() ? 0 : quiet + 1;
            if (quiet < SLEEP_AFTER) {
                if (ticksWithoutHelp < SLOW_AFTER) ticksWithoutHelp++;
                LockSupport.parkNanos(this, ticksWithoutHelp < SLOW_AFTER ? TICK_NANOS : SLOW_TICK_NANOS);
                continue;
            }
            asleep = true;
            if (!tick() && !closed)
                // movement before this check was seen by it; movement after it wakes this thread
                LockSupport.park(this);
            asleep = false;
            quiet = 0;
            ticksWithoutHelp = 0;
        }
    }

    private boolean tick() {
        crowded = spares.busy() > sessions.size() + MOST_KEPT;
        boolean moved = false;
        for (AcceptedSession session : sessions) {
            try {
                if (session.needsNoTicks()) drop(session);
                else moved |= session.tick();
                // probably no thread could be started; the other sessions still need this monitor
            } catch (RuntimeException | Error e) {
                LOG.error("The periodic check of the session with {} failed", session.peer(), e);
            }
        }
        return moved;
    }

    private void drop(AcceptedSession session) {
        sessions.remove(session);
        if (!session.needsNoTicks()) add(session); // it was added just before the removal
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
