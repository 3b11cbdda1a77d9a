package io.mobula.session.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.TaskFailedException;
import io.mobula.session.map.SimulatedTasks.Item;
import io.mobula.wire.value.Isolation;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParallelMapSimTest {
    private static final long SECOND = 1_000_000_000;
    private static final long MAX_BYTES = 4 << 20;

    private static Stream<Item> map(Stream<Item> items, SimulatedTasks tasks) {
        return MapResults.stream(
                new ParallelMap(new IteratorSource(items.iterator(), new Isolation(null)), tasks, MAX_BYTES));
    }

    /** Runs a map, and returns its virtual time in whole seconds. */
    private static long seconds(SimulatedTasks tasks, int count, IntToLongFunction nanos) {
        List<Item> items = IntStream.range(0, count)
                .mapToObj(i -> new Item(i, nanos.applyAsLong(i), 32, false))
                .toList();
        assertEquals(items, map(items.stream(), tasks).toList());
        return tasks.nowNanos / SECOND;
    }

    @Test
    void smallItemsNeedFewTasks() {
        var tasks = new SimulatedTasks(_ -> 2);

        assertEquals(0, seconds(tasks, 50_000, _ -> 1_000));
        assertTrue(tasks.started < 500, tasks.started + " tasks");
    }

    @Test
    void fewSlowItemsAllRunAtOnce() {
        assertEquals(60, seconds(new SimulatedTasks(_ -> 8), 8, _ -> 60 * SECOND));
    }

    @Test
    void slowItemsThatLandInOneBatchAreSpreadAfterTheFirst() {
        assertTrue(seconds(new SimulatedTasks(_ -> 8), 10_008, i -> i < 10_000 ? 1_000 : 60 * SECOND) <= 120);
    }

    @Test
    void otherItemsPassASlowOne() {
        assertEquals(100, seconds(new SimulatedTasks(_ -> 4), 300, i -> i == 0 ? 100 * SECOND : SECOND));
    }

    @Test
    void newNodesGetWorkBeforeAnyTaskEnds() {
        assertEquals(61, seconds(new SimulatedTasks(now -> now < SECOND ? 1 : 50), 50, _ -> 60 * SECOND));
    }

    @Test
    void anEndlessInputIsReadOnlyAsFarAsMemoryAllows() {
        var read = new AtomicInteger();
        var tasks = new SimulatedTasks(_ -> 4);
        Stream<Item> endless = Stream.generate(read::getAndIncrement)
                .map(i -> new Item(i, i == 0 ? 100 * SECOND : 1_000, 1_000, false));

        try (Stream<Item> results = map(endless, tasks)) {
            assertEquals(0, results.findFirst().orElseThrow().index());
        }

        assertTrue(read.get() < 2 * MAX_BYTES / 1_000, read + " items");
        assertEquals(0, tasks.unclosed);
    }

    @Test
    void unevenItemsKeepTheirOrderAndTheMemoryBoundUntilTheFirstFailure() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new SplittableRandom(seed);
            int firstFailure = random.nextInt(1_500);
            int rarity = random.nextInt(2, 300);
            List<Item> items = IntStream.range(0, 1_500)
                    .mapToObj(i -> new Item(
                            i,
                            random.nextLong(random.nextInt(rarity) == 0 ? SECOND : 10_000),
                            random.nextLong(random.nextInt(rarity) == 0 ? MAX_BYTES : 100),
                            i == firstFailure || (i > firstFailure && random.nextInt(50) == 0)))
                    .toList();
            int slots = random.nextInt(1, 20);
            var tasks = new SimulatedTasks(now -> 1 + (int) (now / SECOND % slots));

            Iterator<Item> results = map(items.stream(), tasks).iterator();

            long readBytes = 0;
            for (Item item : items.subList(0, firstFailure)) {
                assertEquals(item, results.next(), "seed " + seed);
                readBytes += item.resultBytes();
                assertTrue(tasks.fetchedBytes - readBytes < 4 * MAX_BYTES, "seed " + seed);
            }
            var failure = assertThrows(TaskFailedException.class, results::next, "seed " + seed);
            assertEquals(Integer.toString(firstFailure), failure.context().get("item"), "seed " + seed);
            assertEquals(0, tasks.unclosed, "seed " + seed);
        }
    }
}
