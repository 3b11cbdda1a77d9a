package io.mobula.core.control;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Chooses the nodes through which a node also sends its messages while the leader does not answer it directly (CTL-19).
 * Nodes are named by their addresses.
 *
 * <p>Confined to its caller, which passes the time.
 */
public final class RelayChoice {
    /** Relayed answers must arrive for this many heartbeats before the link counts as broken. A slow leader answers on both ways. */
    private static final int BEATS_UNTIL_BROKEN = 4;

    /** The node counts as cut off after this many heartbeats without any answer. */
    private static final int BEATS_UNTIL_CUT_OFF = 3;

    /** Drivers are sent away repeatedly, because one may come here from another node that is cut off too. */
    private static final int MOST_EVICTIONS = 4;

    private static final long EVICTION_INTERVAL_NANOS = 2_000_000_000L;

    private final long heartbeatNanos;
    private long directNanos;
    private long relayedNanos;
    private long firstRelayedNanos;
    private long evictedNanos;
    private int evictions;
    private int turn;
    private List<String> relays = List.of();

    /** The relay that has answered since the last direct answer. */
    private Optional<String> working = Optional.empty();

    /** @param turn differs between nodes, so that they try different relays */
    public RelayChoice(long heartbeatNanos, int turn, long nowNanos) {
        this.heartbeatNanos = heartbeatNanos;
        this.turn = turn;
        this.directNanos = nowNanos;
    }

    public void answeredDirectly(long nowNanos) {
        directNanos = nowNanos;
        evictions = 0;
        working = Optional.empty();
        relays = List.of();
    }

    public void answeredThrough(String relay, long nowNanos) {
        if (relays.isEmpty()) return; // the direct answer was faster
        if (working.isEmpty()) firstRelayedNanos = nowNanos;
        working = Optional.of(relay);
        relayedNanos = nowNanos;
        evictions = 0;
    }

    /**
     * Keeps a relay that works, or moves on to the next two.
     *
     * @param candidates the nodes that may relay, always in the same order
     */
    public void beforeHeartbeat(Supplier<List<String>> candidates, long nowNanos) {
        if (isRecent(directNanos, nowNanos)) return;
        if (working.isPresent() && isRecent(relayedNanos, nowNanos)) {
            relays = List.of(working.get());
            return;
        }
        List<String> all = candidates.get();
        turn++;
        relays = all.size() <= 2
                ? all
                : List.of(all.get(Math.floorMod(turn, all.size())), all.get(Math.floorMod(turn + 1, all.size())));
    }

    /** Whether this is the time of an answer to the last heartbeat. */
    private boolean isRecent(long answerNanos, long nowNanos) {
        return nowNanos - answerNanos < heartbeatNanos * 3 / 2;
    }

    /**
     * Whether this node should send its drivers away now, so that they find a home that the leader hears. That helps
     * only if the fault is here. If the other nodes still answer, the leader is away for all of them.
     *
     * @param hasLostPeers whether other nodes are silent too
     */
    public boolean evictsDrivers(BooleanSupplier hasLostPeers, long nowNanos) {
        long answeredNanos = working.isPresent() ? relayedNanos : directNanos;
        if (relays.isEmpty() || nowNanos - answeredNanos < BEATS_UNTIL_CUT_OFF * heartbeatNanos) return false;
        if (evictions == MOST_EVICTIONS || (evictions > 0 && nowNanos - evictedNanos < EVICTION_INTERVAL_NANOS))
            return false;
        if (!hasLostPeers.getAsBoolean()) return false;
        evictions++;
        evictedNanos = nowNanos;
        return true;
    }

    /** The nodes that get a copy of each message for the leader. */
    public List<String> relays() {
        return relays;
    }

    /** The relay in use, if the leader has been answering only through relays for some time. */
    public Optional<String> detour() {
        return working.filter(_ -> relayedNanos - firstRelayedNanos >= BEATS_UNTIL_BROKEN * heartbeatNanos);
    }
}
