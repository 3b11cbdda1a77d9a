package io.mobula.sim;

import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.SplittableRandom;

/** Injects random crashes, pauses, network partitions, drains, and messages of dead drivers. */
final class SimFaults {
    private final SimWorld world;
    private final SimControl control;
    private final SplittableRandom random;

    SimFaults(SimWorld world, SimControl control, SplittableRandom random) {
        this.world = world;
        this.control = control;
        this.random = random;
    }

    void begin(long until) {
        int faults = random.nextInt(10);
        for (int i = 0; i < faults; i++)
            world.timeline().at(random.nextLong(until * 3 / 4), "fault", this::injectFault);
        if (random.nextInt(3) == 0) world.timeline().at(random.nextLong(until / 4), "a visit", this::visit);
    }

    /** Starts a driver that ends while its first messages are stuck in the network. They arrive later, often after its death is settled. */
    private void visit() {
        SimProcess driver = control.startDriver();
        long stuckNanos = random.nextLong(100_000_000, 2_500_000_000L);
        for (ProcessId other : world.processes().keySet()) world.network().partition(driver.self(), other, stuckNanos);
        var user = new SimUser(driver, world, random.split());
        for (int i = 0; i < 3; i++) driver.later(random.nextLong(1_000, 1_000_000), "submit", user::submit);
        world.timeline().after(50_000_000, "the visit ends", () -> control.vanished(driver));
    }

    private void injectFault() {
        List<SimProcess> alive =
                world.processes().values().stream().filter(SimProcess::isAlive).toList();
        List<SimProcess> nodes =
                alive.stream().filter(process -> process.self().isNode()).toList();
        if (nodes.size() < 2) return;
        SimProcess node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(6)) {
            case 0, 1 -> control.crashed(node);
            case 2 -> control.paused(node, random.nextLong(1_000_000, 1_500_000_000));
            case 3 -> {
                SimProcess other = alive.get(random.nextInt(alive.size()));
                if (other != node) partition(node, other, random.nextLong(1_000_000, 3_000_000_000L));
            }
            case 4 -> control.drained(node, random.nextLong(1_000_000, 1_000_000_000));
            default -> {
                List<SimProcess> drivers = alive.stream()
                        .filter(process -> !process.self().isNode())
                        .toList();
                if (drivers.size() > 1 && random.nextInt(3) == 0) control.crashed(drivers.getFirst());
            }
        }
    }

    /** Cuts the network between two processes. Each notices the cut after a delay, and later its end. */
    private void partition(SimProcess one, SimProcess other, long nanos) {
        world.network().partition(one.self(), other.self(), nanos);
        notices(one, other, nanos);
        notices(other, one, nanos);
    }

    private void notices(SimProcess one, SimProcess other, long nanos) {
        one.later(nanos / 4, "cannot reach " + other.self(), () -> one.core().outOfReach(other.self()));
        one.later(nanos, "reaches " + other.self() + " again", () -> one.core().reached(other.self()));
    }
}
