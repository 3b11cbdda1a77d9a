package io.mobula.run.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The hosts of one decider: which exist, how much each has free, and where another one could start. */
final class HostPool {
    /** A node whose host did not start, or that gave a step back, is avoided for this long. */
    private static final long AVOID_MILLIS = 5_000;
    /** A host without steps is stopped after this time, so that its process can end. */
    private static final long IDLE_MILLIS = 60_000;

    enum State {
        /** Started by an earlier decider and not yet claimed: it may hold any attempt. */
        INHERITED,
        STARTING,
        OPEN,
        /** Its process is about to end. It finishes its steps and gets no new ones. */
        CLOSING
    }

    static final class Host {
        final String name;
        final String node;
        /** Attempts that the host holds, including ended ones that it may not yet forget. */
        final Set<AttemptId> attempts = new LinkedHashSet<>();

        State state;
        int unfinished;
        long lastUsedMillis;

        Host(String name, String node, State state, long nowMillis) {
            this.name = name;
            this.node = node;
            this.state = state;
            this.lastUsedMillis = nowMillis;
        }
    }

    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, Map<String, Double>> usedOfNode = new HashMap<>();
    private final Map<String, Long> avoidedUntilMillis = new HashMap<>();
    private Map<String, Map<String, Double>> capacities = Map.of();

    void setNodes(Map<String, Map<String, Double>> nodes) {
        capacities = new TreeMap<>(nodes);
        avoidedUntilMillis.keySet().retainAll(nodes.keySet());
    }

    void add(Host host) {
        hosts.put(host.name, host);
    }

    @Nullable
    Host get(String name) {
        return hosts.get(name);
    }

    void remove(Host host) {
        hosts.remove(host.name);
        if (hosts.values().stream().noneMatch(other -> other.node.equals(host.node))) usedOfNode.remove(host.node);
    }

    List<Host> in(State state) {
        var found = new ArrayList<Host>();
        for (Host host : hosts.values()) if (host.state == state) found.add(host);
        return found;
    }

    void take(Host host, Demand demand) {
        count(host, demand, 1);
    }

    void release(Host host, Demand demand) {
        count(host, demand, -1);
    }

    private void count(Host host, Demand demand, int sign) {
        host.unfinished += sign;
        var used = usedOfNode.computeIfAbsent(host.node, _ -> new HashMap<>());
        demand.amounts().forEach((name, amount) -> used.merge(name, sign * amount, Double::sum));
    }

    Map<String, Double> capacity(Host host) {
        return capacities.getOrDefault(host.node, Map.of());
    }

    Map<String, Double> free(Host host) {
        var free = new HashMap<>(capacity(host));
        usedOfNode.getOrDefault(host.node, Map.of()).forEach((name, used) -> free.merge(name, -used, Double::sum));
        return free;
    }

    Optional<Host> firstWithRoom(List<Host> candidates, Demand demand) {
        for (Host host : candidates)
            if (demand.fits(capacity(host), usedOfNode.getOrDefault(host.node, Map.of()))) return Optional.of(host);
        return Optional.empty();
    }

    void avoid(String node, long nowMillis) {
        avoidedUntilMillis.put(node, nowMillis + AVOID_MILLIS);
    }

    boolean isAvoided(String node, long nowMillis) {
        return avoidedUntilMillis.getOrDefault(node, nowMillis) > nowMillis;
    }

    long nodesLargeEnough(Demand demand) {
        return capacities.values().stream().filter(demand::fits).count();
    }

    /** The nodes on which hosts should start for this many waiting steps. */
    List<String> nodesToOpen(Demand demand, int steps, long nowMillis) {
        var nodes = new LinkedHashSet<>(capacities.keySet());
        int wanted = steps;
        for (Host host : hosts.values()) {
            if (host.state != State.CLOSING) nodes.remove(host.node);
            // A host on a node that is being drained never starts.
            boolean isComing = host.state == State.STARTING && nowMillis - host.lastUsedMillis < AVOID_MILLIS;
            if (isComing && demand.fits(capacity(host))) wanted--;
        }
        if (nodes.isEmpty() || wanted <= 0) return List.of();
        return nodes.stream()
                .filter(node ->
                        demand.fits(Objects.requireNonNull(capacities.get(node))) && !isAvoided(node, nowMillis))
                .limit(wanted)
                .toList();
    }

    List<Host> unneeded(long nowMillis) {
        return hosts.values().stream()
                .filter(host -> host.attempts.isEmpty())
                .filter(host -> host.state == State.CLOSING
                        || (host.state == State.OPEN && nowMillis - host.lastUsedMillis >= IDLE_MILLIS))
                .toList();
    }
}
