package io.mobula.call;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Checks every session about once a second, on one thread per process. Closes connections with silent peers and reports
 * unreachable peers.
 */
final class SilenceMonitor implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(SilenceMonitor.class);

    private final SilenceRule rule;
    private final Supplier<List<Session>> sessions;
    private final SessionHandler handler;
    private final Thread thread = Threads.virtual("session-silence").unstarted(this::run);
    private volatile boolean closed;

    SilenceMonitor(SilenceRule rule, Supplier<List<Session>> sessions, SessionHandler handler) {
        this.rule = rule;
        this.sessions = sessions;
        this.handler = handler;
    }

    void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            LockSupport.parkNanos(this, rule.checkInterval().toNanos());
            try {
                look(System.nanoTime());
            } catch (RuntimeException | Error e) { // the next check may succeed
                LOG.error("Connections could not be checked for silence", e);
            }
        }
    }

    private void look(long nowNanos) {
        List<SessionHandler.Unreached> unreached = new ArrayList<>();
        for (Session each : sessions.get()) {
            if (!(each instanceof SocketSession session)) continue;
            session.checkSilence(nowNanos);
            if (!(session instanceof DialedSession dialed)) continue;
            switch (dialed.reach(nowNanos, rule.reportAfter().toNanos())) {
                case SAME -> {}
                case LOST -> unreached.add(new SessionHandler.Unreached(dialed, dialed.whyAway()));
                case REGAINED -> handler.reached(dialed);
            }
        }
        if (!unreached.isEmpty() && !closed) handler.unreached(unreached);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
