package io.mobula.link;

import io.mobula.api.error.MobulaException;
import io.mobula.call.Address;
import io.mobula.call.Conduit;
import io.mobula.call.Dialer;
import io.mobula.call.Hello;
import io.mobula.call.PeerAddresses;
import io.mobula.call.Purpose;
import io.mobula.call.RejectedException;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.store.BulkPeer;
import io.mobula.store.ServedData;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * Connections for large data, one per peer. The process that needs the connection dials, but no node dials a driver:
 * it asks the driver to dial.
 */
public final class BulkLinks implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(BulkLinks.class);
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DETOUR_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE_BEFORE_REDIAL = Duration.ofMillis(100);

    /** Time limit for dialing a peer that is known to be cut off. */
    private static final Duration QUICK_TIMEOUT = Duration.ofMillis(1_500);

    /** Detours begin after this time. A peer that has just ended is declared dead before. */
    private static final Duration DETOUR_AFTER = Duration.ofSeconds(4);

    /** The pause between two tries of the direct way to a peer that is cut off. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    /**
     * The id of a caller that is no process of the cluster: a command line that uploads code. Several may be connected
     * at once. The control log numbers drivers from 1.
     */
    public static final ProcessId VISITOR = ProcessId.driver(0);

    private final Dialer dialer;
    private final Reachability addresses;
    private final ServedData host;
    private final ConcurrentHashMap<ProcessId, BulkPeer> peers = new ConcurrentHashMap<>();
    private final Dials dials = new Dials(dial -> Threads.startForSocket("mobula-bulk-dial", dial));
    private final Set<ProcessId> rechecking = ConcurrentHashMap.newKeySet();
    private final DeadProcesses dead = new DeadProcesses();
    private volatile DriverCaller caller = DriverCaller.NONE;
    private volatile boolean closed;

    public BulkLinks(Dialer dialer, Reachability addresses, ServedData host) {
        this.dialer = dialer;
        this.addresses = addresses;
        this.host = host;
    }

    /** Sets the way to drivers whose data this process needs. */
    public void setDriverCaller(DriverCaller other) {
        caller = other;
    }

    public BulkPeer peer(ProcessId id) {
        if (dead.contains(id)) return gone(id);
        if (!peers.containsKey(id)) addresses.follow(id);
        return peers.computeIfAbsent(id, peer -> new BulkPeer(peer, host, this::down, BulkPeer.RESUME_GRACE));
    }

    /** A closed connection for a dead process: requests to it fail at once. */
    private BulkPeer gone(ProcessId id) {
        var peer = new BulkPeer(id, host, (_, _) -> {}, BulkPeer.RESUME_GRACE);
        peer.close(id + " died");
        return peer;
    }

    /**
     * Takes a connection that a peer has dialed. Each command line gets a peer object of its own, which ends with its
     * connection.
     */
    public void accepted(Hello hello, Conduit channel) {
        ProcessId id = hello.from().sender().orElseThrow();
        BulkPeer peer =
                id.equals(VISITOR) ? new BulkPeer(VISITOR, host, (_, _) -> {}, BulkPeer.RESUME_GRACE) : peer(id);
        peer.attach(channel);
    }

    /** Takes the connection of a peer that may only read code and durable values, by their hashes. */
    public void acceptedReader(ProcessId id, Conduit channel) {
        new BulkPeer(id, host.forReaders(), (_, _) -> {}, BulkPeer.RESUME_GRACE).attach(channel);
    }

    /** Connects to a node that may soon fetch from this process, unless there is a connection. */
    public void greet(ProcessId node) {
        if (!peer(node).isConnected()) redial(node);
    }

    /** Connects to a node that reports no connection, even if this end still has one. */
    public void redial(ProcessId node) {
        down(peer(node), "the node needs it");
    }

    private void down(BulkPeer peer, String reason) {
        ProcessId id = peer.peer();
        if (closed || dead.contains(id)) return;
        if (!id.isNode() && dialer.self().sender().orElseThrow().isNode()) {
            if (peer.lacksConnection()) caller.call(id, peer::lacksConnection);
            return;
        }
        dials.request(id, () -> dial(peer), peer::isConnected);
    }

    private void dial(BulkPeer peer) {
        ProcessId id = peer.peer();
        long start = System.nanoTime();
        boolean cutOff = addresses.isCutOff(id);
        Optional<String> silence = Optional.empty();
        while (isWanted(id) && System.nanoTime() - start < BulkPeer.RESUME_GRACE.toNanos()) {
            try {
                if (dialDirectly(peer, cutOff ? QUICK_TIMEOUT : DIAL_TIMEOUT)) return;
            } catch (MobulaException notNow) {
                if (notNow.getCause() instanceof RejectedException no
                        && !no.code().isTemporary()) {
                    LOG.warn("There is no bulk connection with {}: {}", id, notNow.getMessage());
                    return;
                }
                LOG.debug("Bulk connection with {}: {}", id, notNow.getMessage());
                silence = networkFailure(id, notNow);
                if ((cutOff || System.nanoTime() - start >= DETOUR_AFTER.toNanos()) && byDetour(peer)) return;
            }
            LockSupport.parkNanos(this, PAUSE_BEFORE_REDIAL.toNanos());
        }
        silence.ifPresent(why -> {
            addresses.unreachable(List.of(new Reachability.Unreachable(id, why)));
            recheck(peer, () -> {});
        });
    }

    /** The failure's text if the network is its likely cause. An executor refuses connections while it starts. */
    private Optional<String> networkFailure(ProcessId id, MobulaException failure) {
        boolean remote = addresses.of(id).orElse(null) instanceof Address.Tcp;
        boolean mayBeStarting = id.isExecutor() && failure.getCause() instanceof ConnectException;
        return remote && !mayBeStarting && failure.getCause() instanceof IOException cause
                ? Optional.ofNullable(cause.getMessage())
                : Optional.empty();
    }

    private boolean isWanted(ProcessId id) {
        return !closed && !dead.contains(id);
    }

    /** Returns false if the peer's address is not known. */
    private boolean dialDirectly(BulkPeer peer, Duration timeout) {
        Optional<Address> address = addresses.of(peer.peer());
        if (address.isEmpty()) return false;
        attach(peer, dialer.dial(address.get(), new Purpose.Bulk(peer.peer()), timeout));
        addresses.answeredDirectly(peer.peer());
        return true;
    }

    private static void attach(BulkPeer peer, Dialer.Dialed dialed) {
        peer.attach(dialed.channel());
    }

    /** Connects through another node that can reach the peer. */
    private boolean byDetour(BulkPeer peer) {
        ProcessId id = peer.peer();
        for (PeerAddresses.Detour by : addresses.detours(id)) {
            if (!isWanted(id)) return false;
            try {
                attach(peer, dialer.dial(by, new Purpose.Bulk(id), DETOUR_TIMEOUT));
                if (addresses.isCutOff(id)) addresses.detoured(id, by.through());
                recheck(peer, () -> addresses.detoured(id, by.through()));
                return true;
            } catch (IOException | RejectedException | RuntimeException e) {
                LOG.debug("Bulk connection with {} through {}: {}", id, by.through(), e.toString());
            }
        }
        return false;
    }

    /**
     * Tries the direct way in the background, until it works.
     *
     * @param stillCutOff runs if the first try fails; so a peer that was only slow for a moment causes no warning
     */
    private void recheck(BulkPeer peer, Runnable stillCutOff) {
        if (!rechecking.add(peer.peer())) return;
        Threads.virtual("mobula-bulk-recheck").start(() -> {
            try {
                if (answersDirectly(peer)) return;
                stillCutOff.run();
                do LockSupport.parkNanos(this, RECHECK_INTERVAL.toNanos());
                while (isWanted(peer.peer()) && !answersDirectly(peer));
            } finally {
                rechecking.remove(peer.peer());
            }
        });
    }

    private boolean answersDirectly(BulkPeer peer) {
        try {
            return dialDirectly(peer, QUICK_TIMEOUT);
        } catch (MobulaException stillCutOff) {
            LOG.debug("{} is still out of reach: {}", peer.peer(), stillCutOff.getMessage());
            return false;
        }
    }

    /** Replaces the processes that are known to be dead. */
    public void diedEarlier(ProcessSet processes) {
        dead.startWith(processes);
    }

    public void died(ProcessId id) {
        dead.add(id);
        BulkPeer peer = peers.remove(id);
        if (peer != null) peer.close(id + " died");
    }

    @Override
    public void close() {
        closed = true;
        peers.values().forEach(BulkPeer::close);
    }
}
