package io.mobula.core.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.host.ResourceLender.Order;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LendingTest {
    private static final ProcessId ONE = new ProcessId(ProcessId.Kind.NODE, 1, 1, 1);
    private static final ProcessId TWO = new ProcessId(ProcessId.Kind.NODE, 1, 2, 1);
    private static final ProcessId THREE = new ProcessId(ProcessId.Kind.NODE, 1, 3, 1);

    private static Demand of(String resource, double amount) {
        return amount == 0
                ? Demand.NONE
                : new Demand(List.of(new Demand.Amount(resource, Math.round(amount * Demand.UNIT))));
    }

    private static Demand seats(int count) {
        return of("seat", count);
    }

    @Test
    void requestsAreServedInOrderAndMissingResourcesAreRecalled() {
        var lender = new ResourceLender(seats(4));
        assertEquals(List.of(new Order.Lend(ONE, seats(3))), lender.asked(ONE, seats(3)));
        assertEquals(List.of(new Order.AskBack(ONE, seats(1))), lender.asked(TWO, seats(2)));
        assertEquals(List.of(), lender.asked(THREE, seats(1)), "one is free, and another was there before");
        assertEquals(
                List.of(new Order.Lend(TWO, seats(2)), new Order.AskBack(ONE, seats(1))),
                lender.gaveBack(ONE, seats(1)));
        assertEquals(List.of(new Order.Lend(THREE, seats(1))), lender.ended(ONE));
        assertEquals(List.of(), lender.gaveBack(ONE, seats(1)), "it has ended");
    }

    @Test
    void aFractionIsLentOnOneDeviceAndHoldsUpOnlyOtherRequestsForGpus() {
        var lender = new ResourceLender(Amounts.sum(of("gpu", 2), seats(1)));
        assertEquals(List.of(new Order.Lend(ONE, of("gpu:0", 0.6))), lender.asked(ONE, of("gpu", 0.6)));
        assertEquals(List.of(new Order.Lend(ONE, of("gpu:1", 0.6))), lender.asked(ONE, of("gpu", 0.6)));
        Demand both = Amounts.sum(of("gpu:0", 0.6), of("gpu:1", 0.6));
        assertEquals(List.of(new Order.AskBack(ONE, both)), lender.asked(TWO, of("gpu", 0.6)));
        assertEquals(List.of(new Order.Lend(THREE, seats(1))), lender.asked(THREE, seats(1)));
        assertEquals(List.of(), lender.asked(THREE, of("gpu", 0.4)));
        assertEquals(List.of(new Order.Lend(THREE, of("gpu:0", 0.4))), lender.asked(TWO, Demand.NONE));
    }

    /** Runs real hosts as executors of one node, in random order. No device or seat is used twice, and no executor starves. */
    @Test
    void noResourceIsUsedTwiceAndNoExecutorStarves() {
        for (int seed = 0; seed < 200; seed++) new World(seed).run();
    }

    private static final class World {
        private static final int GPUS = 3;
        private static final int SEATS = 3;
        private static final Demand CAPACITY = Amounts.sum(List.of(of("cpu", 8), of("gpu", GPUS), seats(SEATS)));
        /** The resources that the tasks of each shape need beside a CPU. */
        private static final List<Demand> SHAPES = List.of(
                Demand.NONE,
                of("gpu", 0.3),
                of("gpu", 0.6),
                of("gpu", 1),
                of("gpu", 3),
                seats(1),
                seats(3),
                Amounts.sum(of("gpu", 0.5), seats(2)),
                Amounts.sum(of("gpu", 2), seats(1)));

        private static final int TASKS = 60;

        private final Random random;
        private final ResourceLender lender = new ResourceLender(CAPACITY);
        private final List<Executor> executors = List.of(new Executor(ONE), new Executor(TWO), new Executor(THREE));

        World(int seed) {
            random = new Random(seed);
        }

        private final class Executor extends HostFixture {
            final ProcessId id;
            /** Messages between it and its node, each way in order. */
            final ArrayDeque<Runnable> up = new ArrayDeque<>();

            final ArrayDeque<HostEvent> down = new ArrayDeque<>();
            private final ProcessId owner;

            Executor(ProcessId id) {
                super(new HostTasks.Settings(id, CAPACITY, Long.MAX_VALUE, CapacityMode.SHARED));
                this.id = id;
                this.owner = ProcessId.driver(id.executor());
                for (int i = 0; i < SHAPES.size(); i++)
                    declare(owner, i + 1, Amounts.sum(of("cpu", 1), SHAPES.get(i)), 1_000);
            }

            @Override
            public void borrow(Demand lacking) {
                up.add(() -> perform(lender.asked(id, lacking)));
            }

            @Override
            public void giveBack(Demand units) {
                up.add(() -> perform(lender.gaveBack(id, units)));
            }
        }

        private void perform(List<Order> orders) {
            for (Order order : orders) {
                switch (order) {
                    case Order.Lend(ProcessId to, Demand units) ->
                        executor(to).down.add(new HostEvent.Lent(units));
                    case Order.AskBack(ProcessId from, Demand units) ->
                        executor(from).down.add(new HostEvent.WantedBack(units));
                }
            }
        }

        private Executor executor(ProcessId id) {
            return executors.stream()
                    .filter(each -> each.id.equals(id))
                    .findFirst()
                    .orElseThrow();
        }

        private void checkUse() {
            long[] devices = new long[GPUS];
            long seats = 0;
            for (Executor executor : executors) {
                for (HostedTask task : executor.running) {
                    Demand demand = SHAPES.get(task.push.shape() - 1);
                    List<Integer> numbers = task.gpuNumbers().orElseThrow();
                    assertEquals(Math.ceilDiv(demand.gpus(), Demand.UNIT), numbers.size());
                    for (int number : numbers) devices[number] += Math.min(demand.gpus(), Demand.UNIT);
                    seats += demand.units("seat");
                }
            }
            for (long units : devices) assertTrue(units <= Demand.UNIT, "a device is overfilled");
            assertTrue(seats <= SEATS * Demand.UNIT, "too many seats are used");
        }

        void run() {
            int pushed = 0;
            int ended = 0;
            for (int step = 0; step < 5_000; step++) {
                Executor executor = executors.get(random.nextInt(executors.size()));
                switch (random.nextInt(4)) {
                    case 0 -> {
                        if (pushed == TASKS) continue;
                        executor.push(executor.owner, 1 + random.nextInt(SHAPES.size()));
                        pushed++;
                    }
                    case 1 -> {
                        if (executor.running.isEmpty()) continue;
                        executor.ends(random.nextInt(executor.running.size()), 1_000_000);
                        ended++;
                    }
                    case 2 -> {
                        if (!executor.up.isEmpty()) executor.up.remove().run();
                    }
                    default -> {
                        if (!executor.down.isEmpty()) executor.host.handle(executor.down.remove());
                    }
                }
                executor.host.validate();
                checkUse();
            }
            assertEquals(TASKS, pushed);
            assertEquals(TASKS, ended, "all have had their turn");
        }
    }
}
