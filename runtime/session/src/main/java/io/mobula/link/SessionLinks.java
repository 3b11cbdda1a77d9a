package io.mobula.link;

import io.mobula.call.Dialer;
import io.mobula.call.ReaderWork;
import io.mobula.call.Session;
import io.mobula.call.SessionHandler;
import io.mobula.call.SessionLimits;
import io.mobula.call.Sessions;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.Message;
import io.mobula.core.owner.FailedFetch;
import io.mobula.process.Links;
import io.mobula.process.LocalProcess;
import io.mobula.system.LazyLogger;
import io.mobula.wire.FileVersions;
import io.mobula.wire.UnknownFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends the core's messages over sessions. An owner dials the host of its tasks, and the host answers on the same
 * session, so no node dials a driver. Messages about refs use a dialed session, but from a node to a driver the session
 * that the driver has dialed.
 */
public final class SessionLinks implements Links, SessionHandler, AutoCloseable {
    private static final Logger LOG = LazyLogger.of(SessionLinks.class);

    /** The largest number of messages kept for a driver that was asked to dial and has not done so yet. */
    private static final int MAX_WAITING = 100_000;

    private final ProcessId self;
    private final Sessions sessions;
    private final FileVersions fileVersions = new FileVersions();
    private final ConcurrentHashMap<Session, MessageChannel> open = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<ProcessId, MessageChannel> dialed = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<ProcessId, MessageChannel> accepted = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<ProcessId, ArrayDeque<Message>> waiting = new ConcurrentHashMap<>();
    private final DeadProcesses dead = new DeadProcesses();
    private final Set<ProcessId> withoutTasks = ConcurrentHashMap.newKeySet();
    private final Reachability reachability;
    private volatile @Nullable LocalProcess process;
    private volatile boolean closed;
    private volatile DriverCaller caller = DriverCaller.NONE;
    private volatile Consumer<ProcessId> onNewHost = _ -> {};

    public SessionLinks(ProcessId self, Dialer dialer, Reachability reachability, SessionLimits limits) {
        this.self = self;
        this.reachability = reachability;
        ReaderWork bodies = () -> process().runner().runNextIfShort();
        this.sessions = new Sessions(dialer, reachability, this, self.isNode() ? bodies : () -> false, limits);
    }

    /** Sets the process that receives messages. Must be called before the first frame arrives. */
    public void serve(LocalProcess local) {
        process = local;
    }

    /** Sets the way to drivers for which this process has messages, but no session. */
    public void setDriverCaller(DriverCaller other) {
        caller = other;
    }

    /** Sets the listener for peers that are about to get tasks or calls. It may hear a peer several times, and must not block. */
    public void onNewHost(Consumer<ProcessId> listener) {
        onNewHost = listener;
    }

    @Override
    public boolean isDead(ProcessId peer) {
        return dead.contains(peer);
    }

    private LocalProcess process() {
        return Objects.requireNonNull(process, "a frame arrived before the process was set");
    }

    public FileVersions fileVersions() {
        return fileVersions;
    }

    public Sessions sessions() {
        return sessions;
    }

    /** Closes the peer's session if it sends a task or a call to this process. */
    public void refuseTasksOf(ProcessId peer) {
        withoutTasks.add(peer);
        if (dead.contains(peer)) withoutTasks.remove(peer);
    }

    /** Opens the session with a node that has messages for this process. */
    public void greet(ProcessId node) {
        if (!dead.contains(node)) dialed(node).greet();
    }

    @Override
    public boolean send(ProcessId to, Message message) {
        if (dead.contains(to)) return false;
        boolean dials = switch (message) {
            case Message.ToHost _ -> true;
            case Message.ToOwner _ -> false;
            case Message.AboutRefs _, Message.CancelRequest _ -> to.isNode() || !self.isNode();
        };
        if (dials) {
            if (message instanceof Message.Declare
                    || message instanceof Message.Bind
                    || message instanceof Message.Prepare) onNewHost.accept(to);
            MessageChannel channel = dialed(to);
            channel.send(message);
            if (message instanceof Message.Cancel)
                channel.session.settle(true); // send at once: the task may start at any moment
            return true;
        }
        MessageChannel channel = accepted.get(to);
        if (channel != null) channel.send(message);
        else keep(to, message);
        return true;
    }

    @Override
    public void flushTo(ProcessId owner) {
        MessageChannel channel = accepted.get(owner);
        if (channel != null) channel.session.settle(true);
    }

    private MessageChannel dialed(ProcessId peer) {
        MessageChannel known = dialed.get(peer);
        return known != null ? known : dialed.computeIfAbsent(peer, this::dial);
    }

    private MessageChannel dial(ProcessId peer) {
        if (!peer.isNode()) reachability.follow(peer);
        Session session = sessions.sessionTo(peer);
        var channel = new MessageChannel(self, session, fileVersions, message -> heard(session.peer(), message));
        open.put(session, channel);
        return channel;
    }

    /** Keeps a message for a driver, and asks the driver to dial. */
    private void keep(ProcessId driver, Message message) {
        reachability.follow(driver);
        ArrayDeque<Message> queue = waiting.computeIfAbsent(driver, _ -> new ArrayDeque<>());
        synchronized (queue) {
            MessageChannel channel = accepted.get(driver);
            if (channel == null && queue.isEmpty()) caller.call(driver, () -> !accepted.containsKey(driver));
            if (channel != null) channel.send(message);
            else if (queue.size() < MAX_WAITING) queue.add(message);
            else
                LOG.warn(
                        "Dropped a message for {}: it has not connected, and {} messages already wait for it",
                        driver,
                        MAX_WAITING);
        }
    }

    private MessageChannel accept(Session session) {
        reachability.follow(session.peer());
        var channel = new MessageChannel(self, session, fileVersions, message -> heard(session.peer(), message));
        open.put(session, channel);
        ArrayDeque<Message> queue = waiting.computeIfAbsent(session.peer(), _ -> new ArrayDeque<>());
        synchronized (queue) {
            accepted.put(session.peer(), channel);
            queue.forEach(channel::send);
            queue.clear();
        }
        return channel;
    }

    @Override
    public boolean await(ProcessId peer, BooleanSupplier done, long deadlineNanos) throws InterruptedException {
        MessageChannel channel = dialed.get(peer);
        return channel != null && channel.session.await(done, deadlineNanos);
    }

    @Override
    public void received(Session session, ByteBuffer frame) {
        LocalProcess present = process();
        MessageChannel channel = open.get(session);
        if (channel == null) channel = accept(session);
        present.runner().setRunsQueuedBodies(true);
        try {
            channel.read(frame);
        } catch (UnknownFrame unknown) {
            LOG.error(
                    "Closing the session with {}: it sent {}. Use the same release of Mobula on both sides",
                    session.peer(),
                    unknown.getMessage());
            session.close();
        } catch (RuntimeException broken) {
            LOG.error("Closing the session with {}: handling a frame failed", session.peer(), broken);
            session.close();
        } finally {
            present.runner().setRunsQueuedBodies(false);
        }
    }

    private void heard(ProcessId peer, Message message) {
        if (!withoutTasks.isEmpty() && message instanceof Message.Push && withoutTasks.contains(peer))
            throw new IllegalStateException(peer + " may run tasks only in executors");
        if (!dead.contains(peer)) process().core().arrived(peer, message);
    }

    @Override
    public void batchEnded(Session session) {
        MessageChannel channel = open.get(session);
        if (channel != null) channel.batchEnded();
    }

    @Override
    public void ended(Session session, String reason) {
        MessageChannel channel = open.remove(session);
        if (channel == null) return;
        dialed.remove(session.peer(), channel);
        accepted.remove(session.peer(), channel);
        if (!closed) LOG.debug("The session with {} has ended: {}", session.peer(), reason);
    }

    @Override
    public void unreached(List<Unreached> peers) {
        var living = new ArrayList<Reachability.Unreachable>();
        for (Unreached peer : peers) {
            ProcessId id = peer.session().peer();
            if (dead.contains(id)) continue;
            process().core().outOfReach(id);
            living.add(new Reachability.Unreachable(id, peer.why()));
        }
        reachability.unreachable(living);
    }

    @Override
    public void detoured(Unreached peer, ProcessId through) {
        reachability.detoured(peer.session().peer(), through);
    }

    @Override
    public void reached(Session session) {
        process().core().reached(session.peer());
    }

    @Override
    public void fetchRepeated(FailedFetch failed) {
        reachability.fetchRepeated(failed);
    }

    /** Replaces the processes that are known to be dead. */
    public void diedEarlier(ProcessSet processes) {
        dead.startWith(processes);
        sessions.diedEarlier(processes);
    }

    /** Stops all traffic with a dead process (REF-6). */
    public void died(ProcessId peer) {
        dead.add(peer);
        reachability.died(peer);
        sessions.died(peer);
        waiting.remove(peer);
        withoutTasks.remove(peer);
    }

    @Override
    public void close() {
        closed = true;
        sessions.close();
    }
}
