package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.serve.core.ReplicaHealth.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** All times are seconds. The timeout is 60, the grace is 30, and a health check has begun at 0. */
class ReplicaHealthTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Vitals.Calls IDLE = calls(0, 9_000, 9_000);

    private final ReplicaHealth health = new ReplicaHealth();

    ReplicaHealthTest() {
        health.checkBegan(0);
    }

    private static Vitals.Calls calls(long oldestAwaited, long sinceBegin, long sinceAnswer) {
        return new Vitals.Calls(1, List.of(), oldestAwaited * SECOND, sinceBegin * SECOND, sinceAnswer * SECOND);
    }

    private static Vitals.Calls interrupted(int threads, long age) {
        return new Vitals.Calls(threads, List.of(new Vitals.Interrupted(age * SECOND, age * SECOND)), 0, 0, 0);
    }

    private State at(long now, Vitals.Calls calls) {
        return at(now, Optional.of(new Vitals(HealthLimits.DEFAULT, calls, Optional.empty())));
    }

    private State at(long now, Optional<Vitals> vitals) {
        health.measured(vitals, now * SECOND);
        return health.decide(60 * SECOND, now * SECOND).state();
    }

    private State withMemory(long used, long least) {
        return at(
                0,
                Optional.of(new Vitals(
                        HealthLimits.DEFAULT, IDLE, Optional.of(new Vitals.Memory(used, least, 100 - used, 100)))));
    }

    @Test
    void aCheckMayWaitBehindRequests() {
        assertEquals(State.WORKING, at(59, calls(0, 59, 900)), "the client has left");
        assertEquals(State.WORKING, at(500, calls(20, 0, 1)), "requests are answered");
        assertEquals(State.WORKING, at(900, calls(900, 900, 2_000)), "a submitted request runs");
    }

    @Test
    void newRequestsDoNotExcuseASilentReplica() {
        assertEquals(State.STALLED, at(62, calls(60, 0, 62)));
        assertEquals(State.HUNG, at(92, calls(60, 30, 92)));
    }

    @Test
    void anIdleReplicaAndOneWithoutVitalsMustAnswerSooner() {
        assertEquals(State.STALLED, at(11, IDLE));
        assertEquals(State.STALLED, at(12, Optional.empty()));
        health.checkEnded(Optional.empty());
        assertEquals(State.WORKING, at(50, IDLE));
    }

    @Test
    void anInterruptedCallKeepsItsTimeoutAndItsGrace() {
        assertEquals(State.WORKING, at(59, interrupted(1, 59)));
        assertEquals(State.STALLED, at(61, interrupted(1, 61)));
        assertEquals(State.HUNG, at(91, interrupted(1, 91)));
    }

    @Test
    void aReplicaWithOtherThreadsServesUntilItIsReplaced() {
        assertEquals(State.WORKING, at(89, interrupted(2, 89)));
        assertEquals(State.WORN, at(90, interrupted(2, 90)));
    }

    @Test
    void onlyGrowthIntoTheLastMemoryIsALeak() {
        assertEquals(State.WORKING, withMemory(95, 94));
        assertEquals(State.WORKING, withMemory(85, 10));
        assertEquals(State.WORN, withMemory(91, 10));
    }

    @Test
    void wornReplicasMakeRoomOneByOne() {
        var world = new FleetWorld();
        world.deploy(2);
        world.startAll();
        for (int draining = 0; draining < 2; draining++) {
            for (String replica : List.of("d#1", "d#2")) world.take(new FleetEvent.ReplicaWorn(replica, SECOND));
            assertEquals(draining, world.draining.size());
            world.now += SECOND;
        }
    }
}
