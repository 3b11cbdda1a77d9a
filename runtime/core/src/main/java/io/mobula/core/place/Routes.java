package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The peers that one process cannot reach directly, and the nodes that forward its connections to them. Decides which
 * detours to try, and when the user must be told.
 *
 * <p>Confined: one thread at a time.
 */
public final class Routes {
    /** The number of nodes tried as a detour, one after the other, before the direct way is tried again. */
    private static final int MOST_DETOURS = 3;

    /** The way to a process, from best to worst. */
    public enum Way {
        DIRECT,
        DETOUR,
        NONE
    }

    /** A change of the worst way to a node and its executors. So a node is reported once, not once for each process. */
    public record Change(Way before, Way after) {}

    private final ProcessId self;
    private final TreeMap<ProcessId, BrokenPair> broken = new TreeMap<>();

    public Routes(ProcessId self) {
        this.self = self;
    }

    /** Records that the peer has answered a direct connection. */
    public Change direct(ProcessId peer) {
        Way before = wayToNode(peer);
        broken.remove(peer);
        return new Change(before, wayToNode(peer));
    }

    /**
     * Records that the peer does not answer direct connections.
     *
     * @param through the node that forwards them; empty if none does
     */
    public Change blocked(ProcessId peer, Optional<ProcessId> through) {
        Way before = wayToNode(peer);
        broken.put(peer, new BrokenPair(self, peer, through));
        return new Change(before, wayToNode(peer));
    }

    public void died(ProcessId peer) {
        broken.remove(peer);
    }

    /** The worst way to any process on the peer's node. */
    public Way wayToNode(ProcessId peer) {
        Way worst = Way.DIRECT;
        for (BrokenPair pair : broken.values()) {
            if (!pair.to().node().equals(peer.node())) continue;
            if (pair.through().isEmpty()) return Way.NONE;
            worst = Way.DETOUR;
        }
        return worst;
    }

    public List<BrokenPair> broken() {
        return List.copyOf(broken.values());
    }

    /**
     * The nodes to try as a detour to the peer. Nodes that forward for this process already come first, and nodes that
     * it cannot reach come last. An executor's own node is tried early, because a firewall may close only the
     * executor's port.
     *
     * @param nodes all nodes in random order, so that repeated attempts try all of them
     */
    public List<ProcessId> detours(ProcessId peer, List<ProcessId> nodes) {
        var order = new ArrayList<>(nodes);
        order.remove(self.node());
        boolean ownNodeMayHelp = order.remove(peer.node()) && peer.isExecutor() && !broken.containsKey(peer.node());
        order.sort(Comparator.<ProcessId, Boolean>comparing(node -> !forwards(node))
                .thenComparing(this::wayToNode));
        if (ownNodeMayHelp) order.add(forwards(peer.node()) || order.isEmpty() ? 0 : 1, peer.node());
        return List.copyOf(order.subList(0, Math.min(MOST_DETOURS, order.size())));
    }

    private boolean forwards(ProcessId node) {
        return !broken.containsKey(node)
                && broken.values().stream().anyMatch(pair -> pair.through().equals(Optional.of(node)));
    }
}
