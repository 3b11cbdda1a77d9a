package io.mobula.core.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shards whose keys call each other all leave, each at a random moment. */
class LevelGateSimTest {
    private static final class Shard {
        final LevelGate gate = new LevelGate();
        final List<Runnable> heldBack = new ArrayList<>();
        int openWork;

        void use(int level) {
            if (gate.isClosed()) return; // the work is its successor's
            openWork++;
            gate.use(level);
        }

        void release(int level) {
            if (gate.isClosed()) return;
            openWork--;
            gate.release(level);
        }
    }

    private static final class World {
        final List<Shard> shards = Stream.generate(Shard::new).limit(4).toList();
        final List<Runnable> events = new ArrayList<>();
        final Random random;
        int openCalls;

        World(long seed) {
            random = new Random(seed);
        }

        void call(int level, Runnable answered) {
            Shard shard = shards.get(random.nextInt(shards.size()));
            openCalls++;
            events.add(() -> {
                if (shard.gate.admits(level)) start(shard, level, answered);
                else shard.heldBack.add(() -> start(shard, level, answered));
            });
        }

        void start(Shard shard, int level, Runnable answered) {
            int nested = Levels.below(level);
            shard.use(nested);
            Runnable end = () -> {
                shard.release(nested);
                openCalls--;
                events.add(answered);
            };
            events.add(random.nextInt(4) == 0 ? end : () -> callFrom(shard, nested, end));
        }

        void callFrom(Shard shard, int level, Runnable end) {
            boolean waits = random.nextBoolean();
            shard.use(level);
            call(level, () -> {
                shard.release(level);
                if (waits) events.add(end);
            });
            if (!waits) events.add(end);
        }
    }

    @Test
    void everyShardEndsAfterItsWorkAndEveryCallIsAnswered() {
        for (long seed = 0; seed < 2_000; seed++) {
            var world = new World(seed);
            for (int i = 0; i < 12; i++) world.call(Levels.PROGRAM + i % 2, () -> {});
            for (Shard shard : world.shards) world.events.add(shard.gate::beginToClose);
            while (!world.events.isEmpty()) {
                world.events.remove(world.random.nextInt(world.events.size())).run();
                for (Shard shard : world.shards) {
                    if (!shard.gate.isClosed()) continue;
                    assertEquals(0, shard.openWork, "seed " + seed);
                    world.events.addAll(shard.heldBack);
                    shard.heldBack.clear();
                }
            }
            assertEquals(0, world.openCalls, "seed " + seed);
            assertTrue(world.shards.stream().allMatch(shard -> shard.gate.isClosed()), "seed " + seed);
        }
    }
}
