package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.DeathsWorld.Attached;
import io.mobula.core.control.DeathsWorld.Node;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes hear of the deaths of those that they follow before these settle, and of no others (CTL-17, CTL-22). */
class FollowedDeathsPropertyTest {
    private static final int STEPS = 1_500;

    private Random random;
    private DeathsWorld world;
    private final List<Node> used = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("tests.seeds", 20));
    }

    private void start(long seed, int commonJobs) {
        random = new Random(seed);
        world = new DeathsWorld(random, commonJobs);
        used.add(world.join(NodeRole.CONTROL));
        for (int i = 0; i < 3; i++) used.add(world.join(NodeRole.WORKER));
    }

    /** The cluster grows and shrinks past the size at which nodes follow all jobs. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noProcessMissesADeathWhileHomesAndLeadersChange(long seed) {
        start(seed, (int) (seed % 4));

        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(3) == 0) change();
            pass();
            world.checkSettlement();
        }
        for (int round = 0; round < 12; round++) {
            world.round();
            world.checkSettlement();
        }

        assertEquals(world.state.lastDeath(), world.state.published().deaths().settled());
        for (Follower process : world.living()) {
            assertEquals(Set.of(), process.awaited, process.self + " waits");
            assertEquals(world.state.lastDeath(), process.handled);
        }
        for (Node node : world.nodes)
            for (ProcessId process : node.confirmations.report().keySet())
                assertFalse(world.deaths.containsKey(process), node.process.self + " reports " + process);
    }

    private void change() {
        List<ProcessId> jobs = List.copyOf(world.state.jobs().keySet());
        List<Attached> attached = List.copyOf(world.attached.values());
        switch (jobs.isEmpty() ? 0 : random.nextInt(16)) {
            case 0, 1 -> world.startDriver(any(used));
            case 2 -> world.startExecutor(any(used), any(jobs));
            case 3, 4, 5 -> {
                if (attached.size() > random.nextInt(12)) world.end(any(attached).process.self);
            }
            case 6, 7 -> world.attached.get(any(jobs)).moveTo(any(used));
            case 8, 9, 10, 11 -> {
                Attached one = any(attached);
                world.meet(one.process, anyProcess(), one::follow);
            }
            case 12, 13 -> {
                Node node = any(used);
                world.meet(node.process, anyProcess(), node::follow);
            }
            case 14 -> forget(any(attached), any(used));
            default -> {
                if (random.nextInt(4) == 0) world.electLeader();
                if (random.nextInt(16) == 0) any(used).jobs.needAllDeaths();
                if (random.nextInt(8) == 0) replaceNode();
            }
        }
    }

    private void forget(Attached one, Node node) {
        one.process.hear(one.process.known.forgetting(random.nextInt(3)));
        node.publish(node.process.known.forgetting(random.nextInt(3)));
    }

    private void replaceNode() {
        world.kill(used.remove(1 + random.nextInt(used.size() - 1)), () -> any(used));
        used.add(world.join(NodeRole.WORKER));
    }

    private void pass() {
        if (random.nextInt(2) == 0) any(world.nodes).heartbeat();
        world.disturb();
        for (Attached one : world.attached.values()) {
            if (random.nextInt(3) == 0) one.push();
            if (random.nextInt(3) == 0) one.receive();
            if (random.nextInt(2) == 0) one.answer();
        }
    }

    private ProcessId anyProcess() {
        boolean dead = !world.deaths.isEmpty() && random.nextInt(3) == 0;
        return any(List.copyOf((dead ? world.deaths : world.attached).keySet()));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void aNodeKeepsNothingOfTheDeathsOfOthersAndLittleOfItsOwn() {
        start(1, 0);
        Node unused = used.removeLast();
        Node busy = used.removeLast();
        Attached stays = world.startDriver(busy);

        for (int i = 0; i < 6 * DeathList.KEPT; i++) {
            ProcessId driver = world.startDriver(i % 2 == 0 ? busy : used.getLast()).process.self;
            world.round();
            world.end(driver);
        }
        for (int round = 0; round < 4; round++) world.round();

        assertEquals(ProcessSet.EMPTY, unused.process.dead);
        assertEquals(ProcessSet.EMPTY, world.join(NodeRole.WORKER).process.dead);
        for (Follower process : List.of(busy.process, stays.process)) {
            assertTrue(process.known.deaths().timesForgotten() > 0);
            assertTrue(process.dead.ranges() <= 2 * DeathList.KEPT, process.dead.toString());
        }

        ProcessId forgotten = ProcessId.driver(2);
        assertFalse(stays.process.dead.contains(forgotten));
        world.meet(stays.process, forgotten, stays::follow);
        for (int round = 0; round < 3; round++) world.round();

        assertTrue(stays.process.dead.contains(forgotten));
    }
}
