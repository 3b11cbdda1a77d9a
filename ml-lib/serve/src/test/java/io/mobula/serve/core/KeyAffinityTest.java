package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.core.Dispatcher.Canary;
import io.mobula.serve.core.Dispatcher.Limits;
import io.mobula.serve.core.Dispatcher.Loss;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a dispatcher sends requests with keys (SERVE-8). */
class KeyAffinityTest {
    private static final BatchGroup SINGLE = BatchGroup.single("single");
    private static final List<String> FOUR = List.of("m#1", "m#2", "m#3", "m#4");
    private static final List<String> KEYS =
            IntStream.range(0, 2_000).mapToObj(i -> "user-" + i).toList();

    /** A dispatcher whose requests are their own keys. */
    private static final class World implements DispatchEffects<String> {
        final Dispatcher<String> dispatcher;
        final Limits limits;
        final List<ReplicaCall<String>> running = new ArrayList<>();
        long now;
        long wakeAt;

        World(long seed, List<String> replicas, int maxOngoing) {
            limits = new Limits(maxOngoing, 256, 3);
            dispatcher = new Dispatcher<>(limits, new Random(seed), this);
            ready(replicas, Canary.NONE);
        }

        void ready(List<String> replicas, Canary canary) {
            dispatcher.replicas(replicas, canary, limits, now);
        }

        void request(String key, BatchGroup group) {
            dispatcher.arrivedToWait(new Ticket<>(key, group, Optional.empty(), Optional.of(RoutingKey.of(key))), now);
            dispatcher.validate();
        }

        ReplicaCall<String> answer(int index) {
            ReplicaCall<String> call = running.remove(index);
            dispatcher.answered(call, now);
            return call;
        }

        /** The replica of a key while nothing else runs. */
        String replicaOf(String key) {
            request(key, SINGLE);
            return answer(0).replica();
        }

        List<String> replicasOfAllKeys() {
            return KEYS.stream().map(this::replicaOf).toList();
        }

        @Override
        public void send(ReplicaCall<String> call) {
            running.add(call);
        }

        @Override
        public void refuse(Ticket<String> ticket, Refusal reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = nanos;
        }

        @Override
        public void abandon(ReplicaCall<String> call) {}

        @Override
        public void claim(String replica) {}

        @Override
        public void ask(String replica) {}

        @Override
        public void silent(String replica) {}
    }

    private static String home(String key) {
        return new World(0, FOUR, 16).replicaOf(key);
    }

    private static List<String> keysOf(String replica) {
        return KEYS.stream().limit(400).filter(key -> home(key).equals(replica)).toList();
    }

    @Test
    void aReturnedRequestTriesEveryReplicaAndIsNeverGivenUp() {
        for (int count : List.of(1, 2, 12)) {
            List<String> replicas =
                    IntStream.range(0, count).mapToObj(i -> "m#" + i).toList();
            var world = new World(0, replicas, 1);
            var untried = new ArrayList<>(replicas);
            world.request("ada", SINGLE);
            for (int i = 0; i < 100; i++) {
                ReplicaCall<String> call = world.running.removeFirst();
                untried.remove(call.replica());
                world.now += Dispatcher.SLOT_WAIT_NANOS;
                world.dispatcher.returned(call, world.now);
                world.dispatcher.validate();
            }
            assertEquals(List.of(), untried);
        }
    }

    @Test
    void allDispatchersAgreeAndSpreadTheKeysEvenly() {
        List<String> chosen = new World(1, FOUR, 16).replicasOfAllKeys();
        assertEquals(chosen, new World(2, FOUR.reversed(), 1).replicasOfAllKeys());
        for (String replica : FOUR)
            assertEquals(500, (double) chosen.stream().filter(replica::equals).count(), 60);
    }

    @Test
    void theHashNeverChanges() {
        assertEquals(0xf52a15e9a9b5e89bL, RoutingKey.hash(""));
        assertEquals(
                "[m#1, m#2, m#2, m#4, m#3]",
                List.of("ada", "bob", "eve", "Ада", "模型").stream()
                        .map(KeyAffinityTest::home)
                        .toList()
                        .toString());
    }

    @Test
    void onlyTheKeysOfAReplicaThatComesOrGoesMove() {
        List<String> before = new World(1, FOUR.subList(0, 3), 16).replicasOfAllKeys();
        List<String> after = new World(1, FOUR, 16).replicasOfAllKeys();
        for (int i = 0; i < KEYS.size(); i++)
            if (!after.get(i).equals("m#4")) assertEquals(before.get(i), after.get(i));
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 256})
    void oneKeyGoesToASecondReplicaBeyondTheBound(int maxOngoing) {
        var world = new World(1, FOUR, maxOngoing);
        int lead = KeyAffinity.MAX_LEAD_CALLS;
        for (int i = 0; i < 2 * lead; i++) world.request("hot", SINGLE);
        List<String> replicas = world.running.stream().map(ReplicaCall::replica).toList();
        assertEquals(lead, replicas.stream().filter(home("hot")::equals).count());
        assertEquals(2, replicas.stream().distinct().count());
        assertEquals(0, world.dispatcher.waiting());
    }

    @Test
    void aKeyWaitsAMomentForAReplicaThatRunsOneRequestAtATime() {
        var world = new World(1, FOUR, 1);
        for (int i = 0; i < 3; i++) world.request("hot", SINGLE);
        for (int i = 0; i < 3; i++) assertEquals(home("hot"), world.answer(0).replica());
    }

    /** Each client sends its next request when it has its answer. Returns the answered calls. */
    private static List<ReplicaCall<String>> closedLoop(int clients, Random random, Supplier<String> keys) {
        var world = new World(1, FOUR, 16);
        for (int i = 0; i < clients; i++) world.request(keys.get(), SINGLE);
        var answered = new ArrayList<ReplicaCall<String>>();
        for (int i = 0; i < 5_000; i++) {
            world.now += 100_000;
            answered.add(world.answer(random.nextInt(world.running.size())));
            assertTrue(world.now - answered.getLast().tickets().getFirst().sinceNanos < 200_000_000L, "starved");
            world.request(keys.get(), SINGLE);
        }
        return answered;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void keysKeepTheirReplicasWhileAllReplicasAreFull(long seed) {
        var random = new Random(seed);
        Map<String, String> homes = new HashMap<>();
        long atHome = closedLoop(200, random, () -> KEYS.get(random.nextInt(KEYS.size()))).stream()
                .filter(call -> call.replica()
                        .equals(homes.computeIfAbsent(call.tickets().getFirst().request(), KeyAffinityTest::home)))
                .count();
        assertTrue(atHome > 4_700, atHome + " of 5000");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aKeyWithHalfOfAllCallsLeavesNoReplicaIdleAndStarvesNobody(long seed) {
        var random = new Random(seed);
        List<ReplicaCall<String>> calls =
                closedLoop(200, random, () -> random.nextBoolean() ? "hot" : KEYS.get(random.nextInt(KEYS.size())));
        for (String replica : FOUR)
            assertEquals(
                    1_250,
                    (double) calls.stream()
                            .filter(call -> call.replica().equals(replica))
                            .count(),
                    150);
    }

    /** Fills the first of two replicas, and gives the other one a call. One more request waits for the first. */
    private static World oneWaitsBehindEndlessCalls() {
        var world = new World(1, FOUR.subList(0, 2), 2);
        world.request(keysOf("m#2").getFirst(), SINGLE);
        for (int i = 0; i < 3; i++) world.request(keysOf("m#1").getFirst(), SINGLE);
        assertEquals(1, world.dispatcher.waiting());
        return world;
    }

    @Test
    void aRequestWaitsOnlyAMomentWhileAnotherReplicaHasRoom() {
        World world = oneWaitsBehindEndlessCalls();
        assertEquals(KeyAffinity.PATIENCE_NANOS, world.wakeAt);
        world.dispatcher.wake(world.wakeAt);
        assertEquals(0, world.dispatcher.waiting());
        assertEquals("m#2", world.running.getLast().replica());
    }

    @Test
    void aRequestBehindEndlessCallsTakesTurnsWithTheRequestsOfABusyReplica() {
        World world = oneWaitsBehindEndlessCalls();
        for (int i = 0; i < 3; i++) world.request(keysOf("m#2").getFirst(), SINGLE);
        world.now = KeyAffinity.STALLED_NANOS;
        world.answer(0);
        assertEquals(
                keysOf("m#1").getFirst(),
                world.running.getLast().tickets().getFirst().request());
    }

    @Test
    void aBatchContainsOnlyKeysOfItsReplica() {
        var world = new World(1, FOUR, 16);
        var batched = new BatchGroup("batched", 8, 1_000, false);
        KEYS.stream().limit(100).forEach(key -> world.request(key, batched));
        world.dispatcher.wake(1_000);
        assertTrue(world.running.size() <= 16);
        for (ReplicaCall<String> call : world.running)
            for (Ticket<String> ticket : call.tickets()) assertEquals(home(ticket.request()), call.replica());
    }

    @Test
    void aBusyGroupDoesNotStarveAnother() {
        var world = new World(1, FOUR.subList(0, 1), 1);
        for (int i = 0; i < 10; i++) world.request("hot", SINGLE);
        world.request("cold", BatchGroup.single("other"));
        for (int i = 0; i < 2; i++) world.answer(0);
        assertEquals("cold", world.running.getFirst().tickets().getFirst().request());
    }

    @Test
    void aLostRequestGoesToTheReplicaThatInheritsItsKey() {
        var world = new World(1, FOUR, 16);
        world.request("ada", SINGLE);
        world.dispatcher.lost(world.running.removeFirst(), Loss.MAY_HAVE_RUN, 0);
        List<String> others =
                FOUR.stream().filter(id -> !id.equals(home("ada"))).toList();
        assertEquals(new World(2, others, 16).replicaOf("ada"), world.answer(0).replica());
    }

    @Test
    void requestsThatWaitedForTheFirstReplicasGoToThoseOfTheirKeys() {
        var world = new World(1, List.of(), 16);
        KEYS.stream().limit(20).forEach(key -> world.request(key, SINGLE));
        world.ready(FOUR, Canary.NONE);
        assertEquals(20, world.running.size());
        for (ReplicaCall<String> call : world.running)
            assertEquals(home(call.tickets().getFirst().request()), call.replica());
    }

    @Test
    void aKeyStaysOnOneSideOfACanaryAndStaysThereWhenTheShareGrows() {
        var world = new World(1, FOUR, 16);
        world.ready(FOUR, new Canary(List.of("m#5"), 10));
        List<String> small = world.replicasOfAllKeys();
        assertEquals(small, world.replicasOfAllKeys());
        assertEquals(200, (double) small.stream().filter("m#5"::equals).count(), 40);
        world.ready(FOUR, new Canary(List.of("m#5"), 50));
        List<String> large = world.replicasOfAllKeys();
        for (int i = 0; i < KEYS.size(); i++) if (!large.get(i).equals("m#5")) assertEquals(small.get(i), large.get(i));
    }

    @Test
    void aRepeatedRequestLeavesTheCanaryOnlyIfItMayHaveRun() {
        var world = new World(1, FOUR, 16);
        world.ready(FOUR, new Canary(List.of("m#5", "m#6", "m#7"), 100));
        world.request("ada", SINGLE);
        world.dispatcher.lost(world.running.removeFirst(), Loss.NOT_RUN, 0);
        assertNotEquals(home("ada"), world.running.getFirst().replica());
        world.dispatcher.lost(world.running.removeFirst(), Loss.MAY_HAVE_RUN, 0);
        assertEquals(home("ada"), world.running.getFirst().replica());
    }
}
