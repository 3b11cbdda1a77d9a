package io.mobula.serve.core;

import static io.mobula.serve.core.ServiceWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.core.ServiceWorld.Input;
import java.util.EnumMap;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Draws faults of the user's code under a load of healthy requests. None of those may fail, and the service must recover by itself. */
class UserFaultsSimTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 100 : 10;
    private static final int FAULTS = 10;

    private enum Fault {
        IS_BUSY,
        THROWS,
        HANGS,
        EXITS,
        LEAKS,
        FAILS_IN_CONSTRUCTOR,
        BAD_VERSION
    }

    @Test
    void healthyRequestsSeeNoErrorAndTheServiceRecovers() {
        var longestSeconds = new EnumMap<Fault, Long>(Fault.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var run = new Run(new ServiceWorld(random), random);
            run.world.deploy();
            run.until(run.world::isWhole);
            for (int i = 0; i < FAULTS; i++) {
                Fault fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
                longestSeconds.merge(
                        fault,
                        assertDoesNotThrow(() -> run.secondsAfter(fault), fault + " with seed " + seed),
                        Math::max);
            }
        }
        System.out.println("The most virtual seconds to recover: " + longestSeconds);
        assertEquals(Fault.values().length, longestSeconds.size());
    }

    private record Run(ServiceWorld world, Random random) {
        long secondsAfter(Fault fault) {
            long started = world.fleet.state.nextReplica();
            world.crashes = 0;
            cause(fault);
            long beganNanos = world.fleet.now;
            until(fault == Fault.BAD_VERSION ? Input.FAILS_IN_BAD_VERSION : Input.HEALTHY, world::isWhole);
            assertTrue(world.crashes <= 2, world.crashes + " crashes");
            if (fault == Fault.IS_BUSY || fault == Fault.THROWS)
                assertEquals(started, world.fleet.state.nextReplica(), "SERVE-10");
            return (world.fleet.now - beganNanos) / SECOND;
        }

        private void cause(Fault fault) {
            switch (fault) {
                case IS_BUSY -> world.request(Input.SLOW);
                case THROWS -> world.request(Input.THROWS);
                case HANGS -> world.request(Input.HANGS);
                case EXITS -> world.request(Input.EXITS);
                case LEAKS -> until(Input.LEAKS, () -> !world.fleet.starting.isEmpty());
                case FAILS_IN_CONSTRUCTOR -> {
                    world.failingConstructors = random.nextInt(1, 4);
                    world.request(Input.EXITS);
                }
                case BAD_VERSION -> world.badVersions.add(world.deploy());
            }
        }

        void until(BooleanSupplier condition) {
            until(Input.HEALTHY, condition);
        }

        /** @param further comes twice a second, beside the healthy requests */
        void until(Input further, BooleanSupplier condition) {
            for (long endNanos = world.fleet.now + 2_000 * SECOND; !condition.getAsBoolean(); world.step()) {
                assertTrue(world.fleet.now < endNanos, "does not recover");
                if (random.nextInt(4) == 0) world.request(Input.HEALTHY);
                if (random.nextInt(10) == 0) world.request(further);
            }
        }
    }
}
