package io.mobula.run.core;

import io.mobula.run.core.HostPool.Host;
import io.mobula.run.core.HostPool.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The decider's view of its attempts: sends them to hosts with free resources, and adopts those that an earlier decider
 * has sent. Each wanted attempt ends exactly once, with {@link Effects#ended}, {@link Effects#lost} or
 * {@link Effects#withdrawn}.
 *
 * <p>Events only change the state; call {@link #dispatch} after one or several of them.
 *
 * @param <W> the work of a step
 * @param <R> the result of a step
 */
public final class Dispatcher<W, R> {
    private static final long PATIENCE_MILLIS = 5_000;
    /** Steps that take at most this long are sent ahead, to wait at a busy host: a round trip would take longer. */
    private static final long SHORT_STEP_MILLIS = 5;

    private static final long AHEAD_PATIENCE_MILLIS = 250;
    private static final int MOST_AHEAD = 256;
    private static final int MOST_LABELS = 10_000;
    private static final Demand UNKNOWN_DEMAND = new Demand(Map.of(), 0);

    /** The actions that the dispatcher orders on hosts and runs. They must not call back into the dispatcher. */
    public interface Effects<W, R> {
        /** Starts a host, claims it, and returns its name at once. */
        String startHost(String node);

        void stopHost(String host);

        void send(String host, Order<W> order);

        /** Asks the run to record the node of an at-most-once attempt, and then to call {@link Dispatcher#launch}. */
        void reserved(AttemptId id, String node);

        /**
         * Reports the result of an attempt. The run must record the result, and then call {@link Dispatcher#recorded}.
         */
        void ended(AttemptId id, R result);

        /** The attempt may have run, but no living host has it. */
        void lost(AttemptId id);

        /** The same, after the host has announced its end. */
        default void lostInDrain(AttemptId id) {
            lost(id);
        }

        /** The attempt was cancelled before it began. */
        void withdrawn(AttemptId id);
    }

    private enum Phase {
        /** Begun by an earlier decider, and not yet listed by a host. */
        MISSING,
        QUEUED,
        RESERVED,
        SENT,
        ENDED
    }

    private final class Attempt {
        final AttemptId id;
        final long arrival = ++arrivals;
        /** The run's request for this attempt; null if an earlier decider began the attempt. */
        @Nullable
        Request<W> request;
        /** The host that was chosen for the attempt; set from the state RESERVED on. */
        @Nullable
        Host host;

        Demand demand = UNKNOWN_DEMAND;
        Phase phase = Phase.MISSING;
        /** Whether the attempt may not begin any more. */
        boolean withdrawn;
        /** Whether its body is to be interrupted too. */
        boolean cancelled;
        /** Whether it keeps its resources after its end, until that is recorded. */
        boolean keepsResources;

        boolean sentAhead;
        /** Whether the result need not be recorded, because no run waits for it. */
        boolean unwanted;

        Attempt(AttemptId id) {
            this.id = id;
        }

        Host host() {
            return Objects.requireNonNull(host);
        }

        Request<W> request() {
            return Objects.requireNonNull(request);
        }
    }

    private final Effects<W, R> effects;
    private final HostPool hosts = new HostPool();
    private final StepQueues<W> queues = new StepQueues<>();
    private final Map<AttemptId, Attempt> attempts = new LinkedHashMap<>();
    private final Set<String> shortLabels = new HashSet<>();
    /** Attempts that a host gave back because other work used its resources, and that have not begun since. */
    private final Set<AttemptId> crowdedOut = new LinkedHashSet<>();

    private long arrivals;
    private long nowMillis;

    public Dispatcher(Effects<W, R> effects) {
        this.effects = effects;
    }

    /**
     * Sets the hosts and attempts that the journal lists from earlier deciders. Must be the first event.
     *
     * @param nodeOfHost the hosts of earlier deciders; each is then claimed or found dead
     * @param open the attempts that have begun and not ended
     */
    public void inherit(Map<String, String> nodeOfHost, Collection<AttemptId> open) {
        nodeOfHost.forEach((name, node) -> hosts.add(new Host(name, node, State.INHERITED, nowMillis)));
        open.forEach(id -> attempts.put(id, new Attempt(id)));
        loseMissing();
    }

    /** Counts the resources of an inherited attempt, which only its run knows. */
    public void adopt(AttemptId id, Demand demand) {
        Attempt attempt = attempts.get(id);
        if (attempt == null) return;
        if (attempt.phase == Phase.SENT) {
            hosts.release(attempt.host(), attempt.demand);
            hosts.take(attempt.host(), demand);
        }
        attempt.demand = demand;
    }

    /** Queues an attempt. Its beginning must be in the journal (STEP-2). */
    public void submit(Request<W> request) {
        var attempt = new Attempt(request.id());
        attempt.request = request;
        attempt.demand = request.demand();
        attempts.put(attempt.id, attempt);
        enqueue(attempt);
    }

    /** Sends a reserved attempt to its host. */
    public void launch(AttemptId id) {
        Attempt attempt = attempts.get(id);
        if (attempt == null || attempt.phase != Phase.RESERVED) return;
        attempt.phase = Phase.SENT;
        long patienceMillis = attempt.sentAhead ? AHEAD_PATIENCE_MILLIS : PATIENCE_MILLIS;
        effects.send(
                attempt.host().name, new Order.Launch<>(id, attempt.request().work(), patienceMillis));
    }

    public void cancel(AttemptId id) {
        Attempt attempt = attempts.get(id);
        if (attempt == null || attempt.cancelled) return;
        attempt.cancelled = true;
        withdraw(attempt, new Order.Cancel<>(id));
    }

    /** Like {@link #cancel}, but an attempt whose body has begun runs to its end. */
    public void withdraw(AttemptId id) {
        Attempt attempt = attempts.get(id);
        if (attempt != null && !attempt.withdrawn) withdraw(attempt, new Order.Withdraw<>(id));
    }

    private void withdraw(Attempt attempt, Order<W> forHost) {
        attempt.withdrawn = true;
        switch (attempt.phase) {
            case QUEUED -> {
                queues.remove(attempt.arrival, attempt.request());
                enqueue(attempt);
            }
            case RESERVED -> takeBack(attempt);
            case SENT -> effects.send(attempt.host().name, forHost);
            case MISSING, ENDED -> {}
        }
    }

    /**
     * Announces that the next report of this attempt is a failure. If it {@linkplain Request#stopsOthers stops others}, it
     * keeps its resources until it is {@link #recorded}.
     */
    public void failing(AttemptId id) {
        Attempt attempt = attempts.get(id);
        if (attempt != null && attempt.phase == Phase.SENT && attempt.request != null)
            attempt.keepsResources = attempt.request.stopsOthers();
    }

    /**
     * Lets the host forget the attempt (STEP-3). If it has not ended, no run wants it any more, and it is cancelled.
     *
     * @return whether {@linkplain #failing kept resources} may have become free
     */
    public boolean recorded(AttemptId id) {
        Attempt attempt = attempts.get(id);
        if (attempt == null) return false;
        if (attempt.phase == Phase.ENDED) {
            attempts.remove(id);
            if (attempt.keepsResources) hosts.release(attempt.host(), attempt.demand);
            attempt.host().attempts.remove(id);
            effects.send(attempt.host().name, new Order.Forget<>(id));
        } else {
            attempt.unwanted = true;
            cancel(id);
        }
        return attempt.keepsResources;
    }

    public void pause(String run) {
        queues.pause(run);
    }

    public void resume(String run) {
        queues.resume(run, nowMillis);
    }

    /** A host has answered the claim with the attempts that it holds (STEP-5). */
    public void claimed(String name, List<AttemptId> held) {
        Host host = hosts.get(name);
        if (host == null) return;
        host.state = State.OPEN;
        for (AttemptId id : held) {
            boolean wanted = attempts.containsKey(id);
            Attempt attempt = attempts.computeIfAbsent(id, Attempt::new);
            assign(attempt, host, Phase.SENT);
            if (attempt.cancelled) effects.send(name, new Order.Cancel<>(id));
            if (!wanted) recorded(id);
        }
        loseMissing();
    }

    public void reported(String name, Report<R> report) {
        Attempt attempt = attempts.get(report.id());
        if (attempt == null
                || attempt.phase != Phase.SENT
                || !attempt.host().name.equals(name)) return;
        switch (report) {
            case Report.Ended<R>(AttemptId id, R result, long tookMillis) -> {
                attempt.phase = Phase.ENDED;
                attempt.host().lastUsedMillis = nowMillis;
                if (!attempt.keepsResources) hosts.release(attempt.host(), attempt.demand);
                if (attempt.request != null) noteDuration(attempt.request.label(), tookMillis);
                if (attempt.unwanted) recorded(id);
                else effects.ended(id, result);
            }
            case Report.Returned<R> _ -> {
                if (attempt.sentAhead) shortLabels.remove(attempt.request().label());
                else if (!attempt.withdrawn
                        && attempt.host().state == State.OPEN
                        && hosts.nodesLargeEnough(attempt.demand) > 1) hosts.avoid(attempt.host().node, nowMillis);
                if (!attempt.sentAhead) crowdedOut.add(attempt.id);
                takeBack(attempt);
            }
        }
    }

    /** A host has reported that the attempt runs. */
    public void begun(AttemptId id) {
        crowdedOut.remove(id);
    }

    public void closing(String name) {
        Host host = hosts.get(name);
        if (host != null) host.state = State.CLOSING;
    }

    /** A host has died, and its attempts with it (STEP-6). */
    public void died(String name) {
        Host host = hosts.get(name);
        if (host == null) return;
        if (host.state == State.STARTING) hosts.avoid(host.node, nowMillis);
        for (AttemptId id : host.attempts) {
            Attempt attempt = Objects.requireNonNull(attempts.remove(id));
            boolean hasEnded = attempt.phase == Phase.ENDED;
            if (!hasEnded || attempt.keepsResources) hosts.release(host, attempt.demand);
            if (hasEnded || attempt.unwanted) continue;
            if (host.state == State.CLOSING) effects.lostInDrain(id);
            else effects.lost(id);
        }
        hosts.remove(host);
        loseMissing();
    }

    /**
     * Tells the time, and the resources of each node that is up.
     *
     * @param nowMillis the time since this dispatcher was created
     */
    public void tick(long nowMillis, Map<String, Map<String, Double>> nodes) {
        this.nowMillis = nowMillis;
        hosts.setNodes(nodes);
        crowdedOut.retainAll(attempts.keySet());
        for (Host host : hosts.unneeded(nowMillis)) {
            hosts.remove(host);
            effects.stopHost(host.name);
        }
    }

    /**
     * Sends waiting attempts to hosts. An attempt that fits nowhere at the moment keeps later ones from taking the
     * resources that it lacks on one host, so small steps cannot starve a large one.
     */
    public void dispatch() {
        var promised = new HashMap<String, List<String>>();
        for (StepQueues.Line<W> line : queues.byPrecedence()) {
            List<Host> candidates = hosts.in(State.OPEN);
            candidates.removeIf(host -> !line.demand.fits(hosts.capacity(host))
                    || hosts.isAvoided(host.node, nowMillis)
                    || !Collections.disjoint(
                            promised.getOrDefault(host.name, List.of()),
                            line.demand.amounts().keySet()));
            while (!line.requests.isEmpty() && place(line.requests.firstEntry().getValue(), candidates))
                line.movedMillis = nowMillis;
            if (line.requests.isEmpty()) continue;
            if (!candidates.isEmpty()) {
                Host host = candidates.getFirst();
                promised.computeIfAbsent(host.name, _ -> new ArrayList<>())
                        .addAll(line.demand.lacking(hosts.free(host)));
            }
            for (String node : hosts.nodesToOpen(line.demand, line.requests.size(), nowMillis))
                hosts.add(new Host(effects.startHost(node), node, State.STARTING, nowMillis));
        }
    }

    /** The runs whose steps have not moved for this long, each with the reason. */
    public Map<String, Wait> waits(long atLeastMillis) {
        var waits = new LinkedHashMap<String, Wait>();
        for (StepQueues.Line<W> line : queues.byPrecedence()) {
            if (nowMillis - line.movedMillis < atLeastMillis) continue;
            long nodes = hosts.nodesLargeEnough(line.demand);
            for (Request<W> request : line.requests.values())
                waits.computeIfAbsent(
                        request.id().run(), _ -> new Wait.ForResources(request.label(), line.demand, nodes));
        }
        List<Host> silent = hosts.in(State.INHERITED);
        if (!silent.isEmpty() && nowMillis >= atLeastMillis)
            missing().forEach(id -> waits.put(id.run(), new Wait.ForNode(silent.getFirst().node)));
        return waits;
    }

    /** The number of attempts that wait for resources, here or again at a host, by their demand. */
    public Map<Map<String, Double>, Integer> queued() {
        var counts = new LinkedHashMap<Map<String, Double>, Integer>();
        for (StepQueues.Line<W> line : queues.byPrecedence())
            counts.merge(line.demand.amounts(), line.requests.size(), Integer::sum);
        for (AttemptId id : crowdedOut) {
            Attempt attempt = attempts.get(id);
            if (attempt != null && (attempt.phase == Phase.RESERVED || attempt.phase == Phase.SENT))
                counts.merge(attempt.demand.amounts(), 1, Integer::sum);
        }
        return counts;
    }

    public boolean isEmpty() {
        return attempts.isEmpty();
    }

    private boolean place(Request<W> request, List<Host> candidates) {
        candidates.sort(Comparator.comparingInt(host -> host.unfinished));
        Optional<Host> free = hosts.firstWithRoom(candidates, request.demand());
        if (free.isEmpty() && !maySendAhead(request, candidates)) return false;
        Attempt attempt = Objects.requireNonNull(attempts.get(request.id()));
        queues.remove(attempt.arrival, request);
        attempt.sentAhead = free.isEmpty();
        assign(attempt, free.orElseGet(candidates::getFirst), Phase.RESERVED);
        if (request.atMostOnce()) effects.reserved(attempt.id, attempt.host().node);
        else launch(attempt.id);
        return true;
    }

    private boolean maySendAhead(Request<W> request, List<Host> leastBusyFirst) {
        return !request.atMostOnce()
                && !request.stopsOthers()
                && !leastBusyFirst.isEmpty()
                && leastBusyFirst.getFirst().unfinished < MOST_AHEAD
                && shortLabels.contains(request.label());
    }

    private void noteDuration(String label, long tookMillis) {
        if (shortLabels.size() >= MOST_LABELS) shortLabels.clear();
        if (tookMillis <= SHORT_STEP_MILLIS) shortLabels.add(label);
        else shortLabels.remove(label);
    }

    private void assign(Attempt attempt, Host host, Phase phase) {
        attempt.host = host;
        attempt.phase = phase;
        host.attempts.add(attempt.id);
        hosts.take(host, attempt.demand);
    }

    private void takeBack(Attempt attempt) {
        attempt.host().attempts.remove(attempt.id);
        hosts.release(attempt.host(), attempt.demand);
        attempt.host = null;
        enqueue(attempt);
    }

    /** Queues an attempt that no host has, or ends it if it was cancelled. */
    private void enqueue(Attempt attempt) {
        if (attempt.withdrawn) {
            attempts.remove(attempt.id);
            if (!attempt.unwanted) effects.withdrawn(attempt.id);
        } else {
            attempt.phase = Phase.QUEUED;
            queues.add(attempt.arrival, attempt.request(), nowMillis);
        }
    }

    private List<AttemptId> missing() {
        return attempts.values().stream()
                .filter(attempt -> attempt.phase == Phase.MISSING)
                .map(attempt -> attempt.id)
                .toList();
    }

    /**
     * Reports the inherited attempts that no host holds as lost, but only after every inherited host has answered or
     * died (STEP-5).
     */
    private void loseMissing() {
        if (!hosts.in(State.INHERITED).isEmpty()) return;
        for (AttemptId id : missing()) {
            if (!Objects.requireNonNull(attempts.remove(id)).unwanted) effects.lost(id);
        }
    }
}
