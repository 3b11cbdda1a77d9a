package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.core.DispatchEffects.Refusal;
import io.mobula.serve.core.Dispatcher.Limits;
import io.mobula.serve.core.Dispatcher.Loss;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports random events to a dispatcher, and checks the invariants after each of them. */
class DispatcherPropertyTest {
    private static final int STEPS = 3_000;
    private static final Limits LIMITS = new Limits(2, 6, 2);
    private static final BatchGroup SINGLE = BatchGroup.single("single");
    private static final BatchGroup BATCHED = new BatchGroup("batched", 4, 1_000, false);
    private static final BatchGroup PACED = new BatchGroup("paced", 32, 0, true);

    /** The result of each request. A second result for the same request fails the test. */
    private static final class World implements DispatchEffects<Integer> {
        final RandomGenerator random;
        final Dispatcher<Integer> dispatcher;
        final List<ReplicaCall<Integer>> running = new ArrayList<>();
        final Map<Integer, String> ends = new HashMap<>();
        final Map<String, Integer> ongoing = new HashMap<>();
        final List<Ticket<Integer>> open = new ArrayList<>();
        final List<String> silent = new ArrayList<>();
        final List<String> claims = new ArrayList<>();
        List<String> replicas = List.of();
        long now = 1_000_000;
        long wakeAt = Long.MAX_VALUE;
        int requests;

        World(long seed) {
            random = new Random(seed);
            dispatcher = new Dispatcher<>(LIMITS, new Random(seed + 1), this);
        }

        @Override
        public void send(ReplicaCall<Integer> call) {
            assertTrue(call.tickets().size() <= call.group().max());
            assertTrue(call.tickets().stream().allMatch(t -> t.group.equals(call.group())));
            assertTrue(replicas.contains(call.replica()), "sent to one that is not ready");
            running.add(call);
            assertTrue(ongoing.merge(call.replica(), 1, Integer::sum) <= LIMITS.maxOngoing(), "SERVE-2");
        }

        @Override
        public void refuse(Ticket<Integer> ticket, Refusal reason) {
            end(ticket.request(), reason.name());
        }

        @Override
        public void abandon(ReplicaCall<Integer> call) {
            assertTrue(running.contains(call));
        }

        @Override
        public void claim(String replica) {
            claims.add(replica);
        }

        @Override
        public void ask(String replica) {
            assertTrue(replicas.contains(replica));
        }

        /** Treats the calls of this replica as lost, like {@code DeploymentClient}. Their answers may still come. */
        @Override
        public void silent(String replica) {
            silent.add(replica);
        }

        private void giveUpSilent() {
            for (String replica : List.copyOf(silent)) {
                for (ReplicaCall<Integer> call : List.copyOf(running)) {
                    if (!call.replica().equals(replica)) continue;
                    running.remove(call);
                    ongoing.merge(replica, -1, Integer::sum);
                    dispatcher.lost(call, Loss.MAY_HAVE_RUN, now);
                }
            }
            silent.clear();
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = nanos;
        }

        void end(int request, String how) {
            assertNull(ends.put(request, how), "request " + request + " ends twice (SERVE-1)");
            open.removeIf(t -> t.request() == request);
        }

        ReplicaCall<Integer> take() {
            ReplicaCall<Integer> call = running.remove(random.nextInt(running.size()));
            ongoing.merge(call.replica(), -1, Integer::sum);
            return call;
        }

        void answer() {
            ReplicaCall<Integer> call = take();
            for (Ticket<Integer> ticket : call.tickets()) {
                if (!ends.containsKey(ticket.request())) end(ticket.request(), "answered");
            }
            dispatcher.answered(call, now);
            dispatcher.answered(call, now); // a repeated answer has no effect
        }

        void step() {
            now += random.nextInt(500);
            switch (random.nextInt(10)) {
                case 0, 1, 2, 3 -> {
                    Optional<RoutingKey> key = random.nextBoolean()
                            ? Optional.of(RoutingKey.of("key" + random.nextInt(5)))
                            : Optional.empty();
                    BatchGroup group = List.of(SINGLE, BATCHED, PACED).get(random.nextInt(3));
                    if (key.isPresent() && random.nextBoolean()) group = group.onlyFor(key.get());
                    var ticket = new Ticket<>(requests++, group, Optional.empty(), key);
                    open.add(ticket);
                    dispatcher.arrived(ticket, now);
                }
                case 4, 5, 6 -> {
                    if (!running.isEmpty()) answer();
                }
                case 7 -> {
                    if (!running.isEmpty() && random.nextInt(3) == 0) {
                        dispatcher.lost(take(), List.of(Loss.values()).get(random.nextInt(3)), now);
                        now += random.nextInt(3) == 0 ? 2_000_000_001L : 0;
                    }
                }
                case 8 -> {
                    if (!open.isEmpty() && random.nextInt(3) == 0) {
                        Ticket<Integer> ticket = open.get(random.nextInt(open.size()));
                        end(ticket.request(), "cancelled");
                        dispatcher.cancelled(ticket, now);
                    }
                }
                default -> {
                    if (random.nextInt(4) == 0) ready(random.nextInt(4));
                    if (replicas.size() > 1 && random.nextInt(8) == 0) canary(random.nextInt(100));
                }
            }
            if (random.nextInt(20) == 0) {
                now += random.nextInt(3) * 250_000_000L;
                dispatcher.checkForSilence(now);
                giveUpSilent();
                if (random.nextBoolean() && !replicas.isEmpty()) dispatcher.heard(replicas.getFirst(), now);
            }
            if (!claims.isEmpty()) dispatcher.claimed(claims.removeFirst(), now);
            if (now >= wakeAt) {
                wakeAt = Long.MAX_VALUE;
                dispatcher.wake(now);
            }
            dispatcher.validate();
            assertEquals(running.size(), dispatcher.ongoing());
        }

        /** Sets the number of ready replicas. Removed replicas never return. */
        void ready(int count) {
            var next = new ArrayList<>(replicas);
            while (next.size() > count) next.removeFirst();
            while (next.size() < count) next.add("r" + requests + "-" + next.size());
            replicas = next;
            dispatcher.replicas(next, Dispatcher.Canary.NONE, LIMITS, now);
        }

        /** Makes the last replica a canary. */
        void canary(int percent) {
            var canary = new Dispatcher.Canary(List.of(replicas.getLast()), percent);
            dispatcher.replicas(replicas.subList(0, replicas.size() - 1), canary, LIMITS, now);
        }

        void settle() {
            ready(2);
            for (int i = 0; i < 10_000 && !open.isEmpty(); i++) {
                now += 2_000_000_000L;
                dispatcher.wake(now);
                if (!running.isEmpty()) answer();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void everyRequestEndsOnceAndBoundsAreKept(long seed) {
        var world = new World(seed);
        world.ready(2);
        for (int i = 0; i < STEPS; i++) world.step();
        world.settle();
        while (!world.running.isEmpty()) world.answer(); // the calls of cancelled requests
        assertEquals(world.requests, world.ends.size());
        assertEquals(0, world.dispatcher.waiting());
        assertEquals(0, world.dispatcher.ongoing());
        assertTrue(world.ends.values().stream().filter("answered"::equals).count() > world.requests / 4);
    }

    @Test
    void gathersRequestsOfALaneUntilTheBatchIsFull() {
        var world = new World(1);
        world.ready(1);
        for (int i = 0; i < 4; i++) {
            assertTrue(world.running.isEmpty());
            world.dispatcher.arrived(new Ticket<>(world.requests++, BATCHED), world.now);
        }
        assertEquals(4, world.running.getFirst().tickets().size());
    }

    @Test
    void sendsAPartOfABatchWhenTheFirstHasWaitedLongEnough() {
        var world = new World(1);
        world.ready(1);
        world.dispatcher.arrived(new Ticket<>(world.requests++, BATCHED), world.now);
        assertEquals(world.now + BATCHED.waitNanos(), world.wakeAt);
        world.dispatcher.wake(world.wakeAt - 1);
        assertTrue(world.running.isEmpty());
        world.dispatcher.wake(world.now + BATCHED.waitNanos());
        assertEquals(1, world.running.getFirst().tickets().size());
    }

    @Test
    void aCanaryAnswersItsShareAndLeavesLostRequestsToTheOthers() {
        var world = new World(1);
        world.ready(3);
        world.canary(10);
        int ofCanary = 0;
        for (int i = 0; i < 5_000; i++) {
            world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
            if (world.running.getFirst().replica().equals(world.replicas.getLast())) ofCanary++;
            world.answer();
        }
        assertEquals(500, ofCanary, 60);

        world.canary(100);
        world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        world.dispatcher.lost(world.take(), Loss.MAY_HAVE_RUN, world.now);
        assertNotEquals(world.replicas.getLast(), world.running.getFirst().replica());
    }

    @Test
    void requestsThatWaitForACanaryGoToTheOthersWhenItEnds() {
        var world = new World(1);
        world.ready(2);
        world.canary(100);
        for (int i = 0; i < 4; i++) world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        assertEquals(2, world.dispatcher.waiting());
        world.replicas = List.of(world.replicas.getFirst());
        world.ready(1);
        assertEquals(0, world.dispatcher.waiting());
        assertEquals(Map.of(), world.ends);
    }

    /** A call takes 4 ms whatever its size, and each client sends its next request 50 microseconds after the one before it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8, 16})
    void pacedBatchesContainAllClientsAndWaitForNobodyElse(int clients) {
        var world = new World(1);
        world.ready(1);
        world.dispatcher.replicas(world.replicas, Dispatcher.Canary.NONE, new Limits(2, 64, 0), world.now);
        int returning = clients;
        for (int round = 0; round < 5; round++) {
            for (int i = 0; i < returning; i++) {
                world.now += 50_000;
                world.dispatcher.arrived(new Ticket<>(world.requests++, PACED), world.now);
            }
            assertEquals(1, world.running.size());
            returning = world.running.getFirst().tickets().size();
            assertEquals(round == 0 ? 1 : clients, returning);
            world.now += 4_000_000;
            world.answer();
        }
    }

    @Test
    void aPacedBatchDoesNotWaitLongForOneThatHangs() {
        var world = new World(1);
        world.ready(1);
        for (int i = 0; i < 2; i++) world.dispatcher.arrived(new Ticket<>(world.requests++, PACED), world.now);
        assertEquals(world.now + 5_000_000, world.wakeAt);
        world.dispatcher.wake(world.wakeAt);
        assertEquals(2, world.running.size());
    }

    @Test
    void aLostRequestGoesToAnotherReplica() {
        var world = new World(1);
        world.ready(2);
        world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        ReplicaCall<Integer> first = world.take();
        world.dispatcher.lost(first, Loss.MAY_HAVE_RUN, world.now);
        ReplicaCall<Integer> second = world.take();
        assertTrue(!second.replica().equals(first.replica()), "the same replica again");
        assertEquals(first.tickets(), second.tickets());
    }

    @Test
    void refusesWhenTheQueueIsFullAndWhenNobodyIsReady() {
        var world = new World(1);
        world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        assertEquals("NO_REPLICA", world.ends.get(0));
        world.ready(1);
        for (int i = 0; i < LIMITS.maxOngoing() + LIMITS.maxQueued(); i++) {
            world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        }
        assertEquals(1, world.ends.size());
        world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        assertEquals("QUEUE_FULL", world.ends.get(world.requests - 1));
    }

    @Test
    void aClosedDispatcherRefusesWhatWaitsAndWhatIsLost() {
        var world = new World(1);
        world.ready(1);
        for (int i = 0; i < LIMITS.maxOngoing() + 1; i++) {
            world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        }
        world.dispatcher.close();
        assertEquals(Map.of(2, "NO_REPLICA"), world.ends);
        world.dispatcher.lost(world.take(), Loss.NOT_RUN, world.now);
        world.answer();
        assertEquals(3, world.ends.size());
        world.dispatcher.validate();
    }

    @Test
    void picksTheReplicaWithFewerCalls() {
        var world = new World(1);
        world.ready(2);
        for (int i = 0; i < 2; i++) world.dispatcher.arrived(new Ticket<>(world.requests++, SINGLE), world.now);
        assertEquals(2, world.ongoing.size(), "both replicas have one");
    }

    @Test
    void requestsThatWaitForTheFirstReplicaAreLimitedAndSentWhenItIsReady() {
        var world = new World(1);
        for (int i = 0; i <= LIMITS.maxQueued(); i++)
            world.dispatcher.arrivedToWait(new Ticket<>(world.requests++, SINGLE), world.now);
        assertEquals(Map.of(LIMITS.maxQueued(), "QUEUE_FULL"), world.ends);
        world.ready(1);
        assertEquals(LIMITS.maxOngoing(), world.running.size());
        world.dispatcher.close();
        world.dispatcher.arrivedToWait(new Ticket<>(world.requests, SINGLE), world.now);
        assertEquals("NO_REPLICA", world.ends.get(world.requests));
    }
}
