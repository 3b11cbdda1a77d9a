package io.mobula.call;

import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sessions of a process: at most one dialed to each peer, and those dialed by peers.
 *
 * <p>Thread safety: any thread. {@link SessionHandler} and {@link ReaderWork} are called on the threads of sessions and
 * on threads within {@link Session#await}; several threads may call {@code ReaderWork} at once.
 */
public final class Sessions implements AutoCloseable {
    private record Key(ProcessId peer, long id) {}

    sealed interface Admission {
        /**
         * The session may continue.
         *
         * @param attempt the number to pass to {@link AcceptedSession#attach}
         */
        record Ready(AcceptedSession session, long attempt) implements Admission {}

        record Refused(RejectCode code, String text) implements Admission {}
    }

    private final Dialer dialer;
    private final PeerAddresses addresses;
    private final SessionShared shared;
    private final AcceptedSession.Readers readers;
    private final SilenceMonitor silence;

    // The following fields are guarded by this.
    private final Map<ProcessId, DialedSession> dialed = new HashMap<>();
    private final Map<Key, AcceptedSession> accepted = new HashMap<>();
    private final Map<ProcessId, Long> newest = new HashMap<>(); // the id of the latest session opened by each peer
    private final DeadProcesses dead = new DeadProcesses();
    private long lastId;
    private boolean closed;

    public Sessions(
            Dialer dialer, PeerAddresses addresses, SessionHandler handler, ReaderWork work, SessionLimits limits) {
        this(dialer, addresses, handler, work, limits, SilenceRule.DEFAULT);
    }

    Sessions(
            Dialer dialer,
            PeerAddresses addresses,
            SessionHandler handler,
            ReaderWork work,
            SessionLimits limits,
            SilenceRule rule) {
        this.dialer = dialer;
        this.addresses = addresses;
        this.shared = new SessionShared(handler, limits, rule, new ChunkPool(), new IdleWires());
        var spares = new ReaderThreads();
        this.readers = new AcceptedSession.Readers(work, spares, new ReaderMonitor(spares));
        readers.monitor().start();
        silence = new SilenceMonitor(rule, this::open, handler);
        silence.start();
    }

    /**
     * The session dialed to {@code peer}, opened at the first call. Returns at once; the session connects in the
     * background for as long as it takes. For a dead process, returns a session that has ended.
     */
    public Session sessionTo(ProcessId peer) {
        DialedSession session;
        String refusal;
        synchronized (this) {
            DialedSession present = dialed.get(peer);
            if (present != null) return present;
            session = new DialedSession(peer, ++lastId, shared, dialer, addresses, this::forget);
            refusal = closed ? "this process closes" : dead.contains(peer) ? peer + " was declared dead" : "";
            if (refusal.isEmpty()) {
                session.start(); // start first: without a thread, the session would be registered but never connect
                dialed.put(peer, session);
            }
        }
        if (!refusal.isEmpty()) session.end(refusal);
        return session;
    }

    /** Replaces the processes that are known to be dead. */
    public synchronized void diedEarlier(ProcessSet processes) {
        dead.startWith(processes);
    }

    /**
     * Ends all sessions with a process that the control log has declared dead. Its frames are dropped and it can no
     * longer connect.
     */
    public void died(ProcessId peer) {
        List<SocketSession> ending = new ArrayList<>();
        synchronized (this) {
            dead.add(peer);
            DialedSession session = dialed.get(peer);
            if (session != null) ending.add(session);
            accepted.forEach((key, each) -> {
                if (key.peer.equals(peer)) ending.add(each);
            });
        }
        ending.forEach(session -> session.end(peer + " was declared dead"));
    }

    Admission admit(ProcessId peer, Purpose.Session purpose) {
        AcceptedSession session;
        List<AcceptedSession> replaced = new ArrayList<>();
        synchronized (this) {
            if (closed) return new Admission.Refused(RejectCode.NOT_READY, "this process closes");
            if (dead.contains(peer)) return new Admission.Refused(RejectCode.PROCESS_DEAD, peer + " was declared dead");
            Key key = new Key(peer, purpose.session());
            AcceptedSession present = accepted.get(key);
            if (present == null) {
                if (purpose instanceof Purpose.Resume)
                    return new Admission.Refused(
                            RejectCode.UNKNOWN_SESSION, "session " + key.id + " of " + peer + " is not open here");
                if (key.id <= newest.getOrDefault(peer, Long.MIN_VALUE))
                    return new Admission.Refused(
                            RejectCode.UNKNOWN_SESSION, peer + " has opened a session after session " + key.id);
                newest.put(peer, key.id);
                // A process dials each peer only once. A new session therefore means that it has closed the earlier
                // one, even if the message about that was lost.
                accepted.forEach((other, each) -> {
                    if (other.peer.equals(peer)) replaced.add(each);
                });
                present = new AcceptedSession(peer, key.id, shared, readers, this::forget);
                accepted.put(key, present);
            }
            session = present;
        }
        replaced.forEach(each -> each.end(peer + " opened a newer session"));
        return new Admission.Ready(session, session.expectConnection());
    }

    private synchronized void forget(DialedSession session) {
        dialed.remove(session.peer(), session);
    }

    private synchronized void forget(AcceptedSession session) {
        accepted.remove(new Key(session.peer(), session.id), session);
    }

    /** All open sessions, dialed ones first. */
    public synchronized List<Session> open() {
        List<Session> all = new ArrayList<>(dialed.values());
        all.addAll(accepted.values());
        return all;
    }

    /** Ends all sessions and tells the peers if possible. */
    @Override
    public void close() {
        List<Session> ending;
        synchronized (this) {
            closed = true;
            ending = open();
        }
        silence.close();
        ending.forEach(Session::close);
        readers.monitor().close();
        readers.spares().close();
        shared.idle().close();
    }
}
