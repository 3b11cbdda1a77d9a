package io.mobula.autoscale;

import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.NodeProvider;
import io.mobula.cli.AutoscalerFactory;
import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.message.Selector;
import io.mobula.core.scale.ClusterLoad;
import io.mobula.core.scale.Need;
import io.mobula.core.scale.ScalingDecision;
import io.mobula.core.scale.ScalingRound;
import io.mobula.core.scale.ScalingRules;
import io.mobula.core.scale.ScalingState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Carries out the decisions of each round, and tells them with their reasons. Confined to one thread, except for {@link #renewOffers}. */
public final class Autoscaler implements AutoscalerFactory.Rounds {
    private final ScalingRules rules;
    private final ScaledCluster cluster;
    private final NodeProvider.Pool pool;
    private final Consumer<String> log;

    private ScalingState state = ScalingState.FIRST;

    /** Whether the cluster or the provider did not answer in the last round. */
    private boolean blind;

    private volatile List<NodeOffer> offers;

    public Autoscaler(
            AutoscalerFactory.Limits limits, ScaledCluster cluster, NodeProvider.Pool pool, Consumer<String> log) {
        this.rules = new ScalingRules(
                limits.min(),
                limits.max(),
                new ScalingRules.Times(
                        limits.afterWait().toNanos(),
                        limits.afterIdle().toNanos(),
                        limits.joinTimeout().toNanos(),
                        limits.drainTimeout().toNanos()),
                pool.types().stream().map(Autoscaler::type).toList());
        this.cluster = cluster;
        this.pool = pool;
        this.log = log;
        this.offers = rules.offers(new ClusterLoad(List.of(), List.of()), Map.of());
        String types = rules.types().stream()
                .map(type -> type.name() + " (" + type.capacity().resources() + ")")
                .collect(Collectors.joining(", "));
        log.accept("Keeping %d to %d nodes of type %s.".formatted(rules.min(), rules.max(), types));
    }

    private static ScalingRules.NodeType type(NodeProvider.NodeType type) {
        var units = new TreeMap<String, Long>();
        type.resources().amounts().forEach((name, amount) -> units.put(name, Math.round(amount * Demand.UNIT)));
        type.labels().forEach((key, value) -> units.put(Selector.label(key, value), Selector.PLENTY));
        List<Demand.Amount> amounts = units.entrySet().stream()
                .map(amount -> new Demand.Amount(amount.getKey(), amount.getValue()))
                .toList();
        return new ScalingRules.NodeType(type.name(), new Demand(amounts));
    }

    @Override
    public void decide(long nowNanos) {
        ClusterLoad load;
        Map<String, String> provided;
        try {
            load = cluster.load();
            provided = pool.nodes();
        } catch (IOException | RuntimeException failure) {
            if (!blind) log.accept("Changing nothing until the cluster and the provider answer: " + reason(failure));
            blind = true;
            return;
        }
        if (blind) {
            log.accept("The cluster and the provider answer again.");
            state = state.resumed(nowNanos);
            blind = false;
        }
        offers = rules.offers(load, provided);
        ScalingRound.Step step = ScalingRound.next(rules, state, load, provided, nowNanos);
        state = step.state();
        step.decisions().forEach(this::carryOut);
    }

    /** Tells the cluster which nodes work may wait for. Needs a thread of its own, because a slow provider delays the rounds. */
    public void renewOffers() {
        try {
            cluster.offer(offers);
        } catch (RuntimeException unanswered) {
            // The rounds report a cluster that does not answer or refuses changes.
        }
    }

    private void carryOut(ScalingDecision decision) {
        switch (decision) {
            case ScalingDecision.Start(String type, Optional<Need> need) ->
                attempt("start a node of type " + type, () -> {
                    String why = need.map(Autoscaler::waits).orElse("the minimum is " + rules.min());
                    log.accept("Starting %s: %s.".formatted(pool.start(type), why));
                });
            case ScalingDecision.Drain(String node) ->
                drain(node, "it has been idle for " + text(rules.times().idleNanos()));
            case ScalingDecision.Keep(String node) -> {
                log.accept("Keeping %s: it has work or data that cannot move.".formatted(node));
                attempt("cancel the drain of " + node, () -> cluster.undrain(node));
            }
            case ScalingDecision.Stop(String node, var reason) ->
                stop(
                        node,
                        switch (reason) {
                            case DRAINED -> "it has left the cluster";
                            case NOT_JOINED ->
                                "it has not joined within " + text(rules.times().joinNanos());
                            case ENDED -> "it has ended by itself";
                        });
            case ScalingDecision.Pause(long nanos) ->
                log.accept("Starting no nodes for %s: a start has failed.".formatted(text(nanos)));
            case ScalingDecision.Unmet(Need need, var reason) ->
                log.accept(
                        switch (reason) {
                            case NO_TYPE_FITS ->
                                "Starting no node: %s, and no node type has that.".formatted(waits(need));
                            case AT_MAXIMUM ->
                                "Starting no more nodes: %s, but the maximum is %d."
                                        .formatted(waits(need), rules.max());
                        });
        }
    }

    @Override
    public List<String> shrink() throws IOException {
        offers = List.of();
        ClusterLoad load = cluster.load();
        var left = new TreeSet<>(pool.nodes().keySet());
        for (String name : List.copyOf(left)) {
            Optional<ClusterLoad.Node> node = load.node(name);
            if (node.isEmpty()) {
                stop(name, "it is not in the cluster");
                left.remove(name);
            } else if (!node.get().control() && node.get().activity() != ClusterLoad.Activity.DRAINED_BY_AUTOSCALER) {
                drain(name, "the autoscaler is ending");
            }
        }
        return List.copyOf(left);
    }

    private void drain(String node, String why) {
        log.accept("Draining %s: %s.".formatted(node, why));
        attempt("drain " + node, () -> cluster.drain(node));
    }

    private void stop(String node, String why) {
        log.accept("Releasing %s: %s.".formatted(node, why));
        attempt("stop " + node, () -> pool.stop(node));
    }

    private interface Action {
        void run() throws IOException;
    }

    /** A failure needs no further handling, because the next rounds see its consequence. */
    private void attempt(String what, Action action) {
        try {
            action.run();
        } catch (IOException | RuntimeException failure) {
            log.accept("Could not " + what + ": " + reason(failure));
        }
    }

    private static String reason(Exception failure) {
        return failure instanceof MobulaException ? failure.getMessage() : failure.toString();
    }

    private static String waits(Need need) {
        String noun = switch (need.shape().kind()) {
            case TASK -> "task";
            case ACTOR -> "actor";
            case GROUP, SPREAD_GROUP -> "placement group";
        };
        List<Demand> parts = need.shape().parts();
        String demand = parts.size() == 1
                ? parts.getFirst().toString()
                : parts.size() + " bundles of "
                        + parts.stream().distinct().map(Demand::toString).collect(Collectors.joining(" or "));
        return need.count() == 1
                ? "1 %s waits for %s".formatted(noun, demand)
                : String.format(Locale.ROOT, "%,d %ss wait for %s each", need.count(), noun, demand);
    }

    private static String text(long nanos) {
        return Duration.ofNanos(nanos).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
