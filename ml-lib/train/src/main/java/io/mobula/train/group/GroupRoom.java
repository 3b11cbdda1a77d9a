package io.mobula.train.group;

import io.mobula.api.Cluster;
import io.mobula.api.GroupBuilder;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Reserves the resources of the workers of a training run. Any thread may use it. */
public record GroupRoom(Mobula mobula, String run, TrainSettings settings) {
    /** How often to check whether a lost node is back. */
    private static final Duration NODE_LOOK = Duration.ofMillis(500);
    /** How long to wait for room beyond the minimum, while processes start or running tasks end. */
    private static final Duration TRY = Duration.ofSeconds(10);

    /** Whether to wait for nodes if even the smallest group does not fit into the cluster. */
    public enum MissingNodes {
        FAIL,
        AWAIT
    }

    /** Reserves the largest group that has room now. If that is none, waits for room for the smallest one. */
    public PlacementGroup reserve(MissingNodes missing) {
        return largest().orElseGet(() -> smallest(missing));
    }

    /** Tries the size that the capacity allows, and bisects if other work uses a part of it. */
    private Optional<PlacementGroup> largest() {
        int fits = settings.size().fewest();
        int tooMany = ceiling() + 1;
        for (int size = tooMany - 1; size > settings.size().fewest(); size = (fits + tooMany) / 2) {
            Optional<PlacementGroup> group = tryReserve(bundles(size));
            if (group.isPresent() && size + 1 == tooMany) return group;
            group.ifPresent(PlacementGroup::close);
            if (group.isEmpty()) tooMany = size;
            fits = group.isPresent() ? size : Math.min(fits, size - 1);
        }
        return Optional.empty();
    }

    private PlacementGroup smallest(MissingNodes missing) {
        long deadlineNanos = System.nanoTime() + settings.limits().start().toNanos();
        while (true) {
            try {
                return bundles(settings.size().fewest())
                        .reserve(Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime())));
            } catch (PlacementException e) {
                boolean again = missing == MissingNodes.AWAIT && e.code() == ErrorCode.PLACEMENT_INFEASIBLE;
                if (!again || System.nanoTime() - deadlineNanos >= 0) throw e;
                LockSupport.parkNanos(NODE_LOOK.toNanos());
            }
        }
    }

    /** Reserves what a group with ranks on these nodes needs to grow, if there is room for it now. */
    public Optional<PlacementGroup> trySpare(List<String> nodes) {
        GroupBuilder spare = mobula.group().name("train " + run + " spare");
        return switch (settings.strategy()) {
            case PACK, SPREAD -> tryReserve(spare.bundle(settings.each()));
            case STRICT_SPREAD -> {
                String others = mobula.cluster().nodes().stream()
                        .map(Cluster.Node::name)
                        .filter(node -> !nodes.contains(node))
                        .collect(Collectors.joining(","));
                yield others.isEmpty()
                        ? Optional.empty()
                        : tryReserve(spare.bundles(1, settings.each(), "node in (" + others + ")"));
            }
            case STRICT_PACK ->
                tryReserve(spare.bundles(1, settings.each(), "node=" + nodes.getFirst()))
                        .or(() -> tryReserve(bundles(nodes.size() + 1)));
        };
    }

    /** The most workers that are allowed and that the nodes could hold if nothing else ran there. */
    public int ceiling() {
        Cluster cluster = mobula.cluster();
        List<Resources> capacities = new Drains(mobula)
                .stayingNodes().stream()
                        .filter(node -> cluster.matches(node, settings.each()))
                        .map(Cluster.Node::capacity)
                        .toList();
        return (int) Math.min(settings.size().most(), capacity(capacities, settings.each(), settings.strategy()));
    }

    public static long capacity(List<Resources> nodes, Resources each, Strategy strategy) {
        IntSummaryStatistics counts = nodes.stream()
                .mapToInt(each::timesIn)
                .map(count -> count == Integer.MAX_VALUE ? 1 : count) // ranks without resources
                .filter(count -> count > 0)
                .summaryStatistics();
        return switch (strategy) {
            case PACK, SPREAD -> counts.getSum();
            case STRICT_SPREAD -> counts.getCount();
            case STRICT_PACK -> Math.max(0, counts.getMax());
        };
    }

    private GroupBuilder bundles(int count) {
        return mobula.group().name("train " + run).strategy(settings.strategy()).bundles(count, settings.each());
    }

    private Optional<PlacementGroup> tryReserve(GroupBuilder group) {
        Duration limit = settings.limits().start();
        return group.tryReserve(limit.compareTo(TRY) < 0 ? limit : TRY);
    }
}
