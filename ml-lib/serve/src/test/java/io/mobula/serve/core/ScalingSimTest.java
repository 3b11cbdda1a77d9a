package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.core.DeploymentState.Plan;
import io.mobula.serve.core.ScalingRule.Goal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that each keep one request open, behind two routers whose reports may be lost. A replica answers one request at a time, and takes some seconds to start. */
class ScalingSimTest {
    private static final long STEP = 50_000_000L;
    private static final long SECOND = 1_000_000_000L;
    private static final long DOWN_AFTER = 30 * SECOND;

    private static final class Simulation {
        final FleetWorld world = new FleetWorld();
        final Random random;
        final ScalingRule rule;
        final List<LoadMeter> routers = List.of(new LoadMeter(0), new LoadMeter(0));
        final Map<String, Long> readyAt = new TreeMap<>();

        /** The start times of the open requests, oldest first, and their routers. */
        final ArrayDeque<Map.Entry<Long, LoadMeter>> open = new ArrayDeque<>();

        TrafficWatch watch = new TrafficWatch();
        int changes;

        /** The sum of the replicas' metrics, in multiples of the target; empty if they report none. */
        Optional<Double> metric = Optional.empty();

        Simulation(long seed, int min, Goal goal) {
            random = new Random(seed);
            rule = new ScalingRule(min, 10, goal, 5 * SECOND, DOWN_AFTER);
            world.deploy(version -> new Plan(version, 1, Optional.of(rule), Optional.empty()), Optional.empty());
            world.startAll();
        }

        /** Runs for some seconds, and returns the number of replicas at the end. */
        int run(int clients, int seconds) {
            for (long end = world.now + seconds * SECOND; world.now < end; ) {
                while (open.size() < clients) {
                    LoadMeter router = routers.get(random.nextInt(2));
                    var _ = router.began(world.now);
                    open.addLast(Map.entry(world.now, router));
                }
                world.now += STEP;
                for (int i = 0; i < world.ready.size() && !open.isEmpty(); i++) {
                    var request = open.removeFirst();
                    request.getValue().ended(world.now - request.getKey(), rule.goal(), world.now);
                }
                control();
            }
            return world.deployment().wanted().replicas();
        }

        private void control() {
            for (int i = 0; i < routers.size(); i++) {
                if ((world.now / STEP + 7L * i) % 15 != 0) continue;
                routers.get(i)
                        .take(world.now)
                        .filter(_ -> random.nextInt(30) > 0)
                        .ifPresent(load -> watch.loaded(world.deployment(), load, world.now));
            }
            List<ReplicaState> ready = world.deployment().ready();
            for (ReplicaState replica : ready)
                if (metric.isPresent() && random.nextInt(20) == 0) watch.measured(replica, metric.get() / ready.size());
            watch.sampleMetrics(world.deployment(), world.now);
            watch.decide(world.deployment(), world.now).ifPresent(event -> {
                changes++;
                world.take(event);
            });
            for (String replica : new TreeSet<>(world.starting))
                if (readyAt.computeIfAbsent(replica, _ -> world.now + (1 + random.nextInt(3)) * SECOND) <= world.now)
                    world.started(replica);
            world.drainAll();
            assertTrue(
                    world.ready.size() >= rule.min() && world.ready.size() + world.starting.size() <= rule.max(),
                    "SERVE-7");
        }

        void restartController() {
            world.restart();
            watch = new TrafficWatch();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replicasFollowTheOngoingRequestsToZeroAndBack(long seed) {
        var simulation = new Simulation(seed, 0, new Goal.Ongoing(2));
        assertEquals(6, simulation.run(12, 20));
        int changes = simulation.changes;
        assertEquals(6, simulation.run(12, 100));
        assertEquals(changes, simulation.changes, "a steady load changes nothing");
        assertEquals(10, simulation.run(100, 10));
        assertEquals(10, simulation.run(3, 28), "SERVE-7");
        assertEquals(2, simulation.run(3, 12));
        assertEquals(0, simulation.run(0, 40));
        assertEquals(Set.of(), simulation.world.ready);
        assertEquals(1, simulation.run(1, 3));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRestartedControllerKeepsTheReplicasUntilItHasMeasuredForTheDelay(long seed) {
        var simulation = new Simulation(seed, 1, new Goal.Ongoing(2));
        assertEquals(4, simulation.run(8, 20));
        simulation.restartController();
        assertEquals(4, simulation.run(0, 29));
        assertEquals(1, simulation.run(0, 2));
    }

    @Test
    void theFirstReplicaKeepsStartingWhileReportsAreLate() {
        var simulation = new Simulation(1, 0, new Goal.Ongoing(2));
        FleetWorld world = simulation.world;
        assertEquals(0, simulation.run(0, 40));
        world.take(new FleetEvent.ScaleAsked("d", 1, "a request waits"));

        world.now += 2 * DOWN_AFTER;
        assertEquals(Optional.empty(), simulation.watch.decide(world.deployment(), world.now));

        world.startAll();
        assertEquals(0, simulation.run(0, 40));
    }

    @Test
    void aReplicaCountsAsScalingUpUnlessItIsLateOrReplacesAFailedOne() {
        var simulation = new Simulation(1, 0, new Goal.Ongoing(2));
        FleetWorld world = simulation.world;
        assertEquals(0, simulation.run(0, 40));
        world.take(new FleetEvent.ScaleAsked("d", 1, "a request waits"));
        assertEquals(1, world.deployment().scalingUp(SECOND, world.now));
        assertEquals(0, world.deployment().scalingUp(SECOND, world.now + SECOND));

        world.take(new FleetEvent.ReplicaEnded(world.starting.iterator().next(), FleetEvent.End.DIED, "test"));
        assertEquals(1, world.deployment().replicas().size());
        assertEquals(0, world.deployment().scalingUp(SECOND, world.now));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replicasFollowTheirMetricAndRequestsKeepOnlyOne(long seed) {
        var simulation = new Simulation(seed, 0, Goal.ONE_FOR_ALL_REQUESTS);
        simulation.metric = Optional.of(3.5);
        assertEquals(4, simulation.run(0, 60));
        simulation.restartController();
        int changes = simulation.changes;
        assertEquals(4, simulation.run(50, 100));
        assertEquals(changes, simulation.changes, "a steady metric changes nothing");
        simulation.metric = Optional.of(1e300);
        assertEquals(10, simulation.run(0, 10));
        simulation.metric = Optional.of(0.0);
        assertEquals(10, simulation.run(50, 28), "SERVE-7");
        assertEquals(1, simulation.run(50, 20));
        assertEquals(0, simulation.run(0, 40));
        assertEquals(1, simulation.run(1, 3));
    }

    /** The cluster ends such a replica after a few seconds, and its autoscaler adds a node only for work that waits without a break. */
    @Test
    void aReplicaThatFitsNoNodeIsReplacedWithoutAPauseUnlessItFailsAtOnce() {
        var world = new FleetWorld();
        world.deploy(1);
        for (int i = 0; i < 10; i++) {
            world.now += 3 * SECOND;
            world.take(new FleetEvent.ReplicaEnded(world.starting.iterator().next(), FleetEvent.End.NO_NODE, "test"));
            assertEquals(1, world.deployment().replicas().size());
            world.starting.retainAll(
                    Set.of(world.deployment().replicas().getFirst().id()));
        }
        assertTrue(world.deployment().backoff().hasRecentFailure(world.now), "its state must be DEGRADED");
        world.take(new FleetEvent.ReplicaEnded(world.starting.iterator().next(), FleetEvent.End.NO_NODE, "test"));
        assertEquals(List.of(), world.deployment().replicas());
    }

    /** With n replicas, each of 24 clients waits 24 / n steps. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replicasAreAddedUntilTheLatencyIsMetAndRemovedWhenItIsFarBelow(long seed) {
        var simulation = new Simulation(seed, 1, new Goal.Latency(6 * STEP));
        assertEquals(5, simulation.run(24, 60));
        assertEquals(5, simulation.run(24, 100));
        assertEquals(1, simulation.run(4, 200));
    }

    @Test
    void aModelThatIsSlowerThanItsTargetGetsNoMoreReplicasThanRequests() {
        assertEquals(2, new Simulation(1, 1, new Goal.Latency(STEP / 2)).run(2, 100));
    }
}
