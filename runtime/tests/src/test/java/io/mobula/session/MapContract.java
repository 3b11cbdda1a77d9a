package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Isolation;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.StreamBuffer;
import io.mobula.api.TaskBuilder;
import io.mobula.api.TaskContext;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.api.error.ValueException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Parallel maps. */
interface MapContract extends ContractBase {
    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Test
    default void aMapKeepsOrderAndNulls() {
        List<Integer> items = numbers(30_000);

        assertEquals(items.stream().map(n -> -n).toList(), mobula().map(items, Math::negateExact));
        assertEquals(Arrays.asList("a", null), mobula().map(Arrays.asList(null, "b"), s -> s == null ? "a" : null));
        assertEquals(List.of(), mobula().map(List.of(), item -> item));
        assertEquals(0, mobula().mapLazily(Stream.empty(), item -> item).count());
    }

    @Test
    default void smallItemsShareTasks() {
        assertTrue(Set.copyOf(mobula().map(
                                        numbers(5_000),
                                        _ -> TaskContext.current().id()))
                        .size()
                < 2_500);
    }

    @Test
    default void aBatchWithLargeResultsLeavesItsRestToOthers() {
        List<Integer> sizes =
                numbers(600).stream().map(n -> n / 6 == 80 ? 3 << 20 : n).toList();

        assertEquals(
                sizes,
                mobula().mapLazily(sizes.stream(), byte[]::new)
                        .map(bytes -> bytes.length)
                        .toList());
    }

    final class Scratch {
        private transient int[] buffer;

        int[] copyOf(int[] row) {
            if (buffer == null) buffer = new int[1];
            buffer[0] = row[0];
            return buffer;
        }
    }

    @Test
    default void theInputAndTheFunctionOfAMapMayReuseOneObject() {
        var ofInput = new Scratch();
        Stream<int[]> rows = numbers(500).stream().map(n -> ofInput.copyOf(new int[] {n}));

        assertEquals(
                numbers(500),
                mobula().mapLazily(rows, new Scratch()::copyOf)
                        .map(row -> row[0])
                        .toList());
    }

    @Test
    default void aBlockedInputHoldsBackNoResult() {
        var allowed = new Semaphore(0);
        Stream<Integer> input = Stream.of(0)
                .flatMap(first -> Stream.iterate(first, n -> n + 1))
                .peek(_ -> allowed.acquireUninterruptibly());
        try (Stream<Integer> results = mobula().mapLazily(input, n -> n)) {
            Iterator<Integer> each = results.iterator();
            int next = 0;
            for (int burst : List.of(1, 500, 3)) {
                allowed.release(burst);
                for (int i = 0; i < burst; i++) assertEquals(next++, each.next());
            }
        } finally {
            allowed.release();
        }
    }

    @Test
    default void closingAnEndlessMapCancelsItsTasksAndClosesItsInput() throws Exception {
        Gate gate = gate();
        Stream<Integer> endless = Stream.iterate(0, n -> n + 1).onClose(() -> gate.mark("closed"));
        try (Stream<Integer> results = mobula().task().cpus(0.25).mapLazily(endless, n -> {
            try {
                if (n == 0) gate.until("begun");
                if (n == 1) gate.pass("begun");
                return n;
            } catch (InterruptedException cancelled) {
                gate.mark("interrupted");
                throw cancelled;
            }
        })) {
            assertEquals(0, results.findFirst().orElseThrow());
        }

        gate.until("interrupted");
        assertTrue(gate.isMarked("closed"));
    }

    @Test
    default void theFirstItemThatFailsIsNamedAfterTheEarlierResults() {
        Stream<String> texts = numbers(2_000).stream().map(n -> n < 700 ? n.toString() : "x" + n);
        Iterator<Integer> results = mobula().task()
                .name("parse")
                .mapLazily(texts, Integer::parseInt)
                .iterator();

        for (int n = 0; n < 700; n++) assertEquals(n, results.next());
        var failure = assertThrows(TaskFailedException.class, results::next);

        assertTrue(failure.getMessage().startsWith("Item 700 (x700) of parse failed on "), failure.getMessage());
        assertEquals("700", failure.context().get("item"));
        assertInstanceOf(NumberFormatException.class, failure.getCause());
        assertThrows(IllegalStateException.class, results::hasNext);
    }

    @Test
    default void aFailureOfTheInputComesAfterTheEarlierResults() {
        Iterator<Integer> results =
                mobula().mapLazily(Stream.of(2, 1, 0).map(n -> 2 / n), n -> n).iterator();

        assertEquals(List.of(1, 2), List.of(results.next(), results.next()));
        assertThrows(ArithmeticException.class, results::next);
    }

    @Test
    default void aMapNamesWhatCannotTravel() {
        Thread thread = Thread.currentThread();

        var item = assertThrows(ValueException.class, () -> mobula().map(List.of(1, thread), Object::toString));
        var result = assertThrows(
                TaskFailedException.class, () -> mobula().map(numbers(99), n -> n == 50 ? Thread.currentThread() : n));

        assertEquals("1", item.context().get("item"));
        assertEquals("50", result.context().get("item"));
        assertThrows(CaptureException.class, () -> mobula().map(numbers(1), _ -> thread.getName()));
    }

    @Test
    default void eachItemHasItsOwnRetries() {
        Gate gate = gate();
        TaskBuilder twice =
                mobula().task().retry(Retry.times(1).on(IOException.class).backoff(Duration.ZERO, 1));

        List<Integer> results =
                twice.map(numbers(200).stream().map(n -> new int[] {n}).toList(), item -> {
                    int n = item[0]++;
                    gate.tell("ran");
                    if (n % 2 == 0 && TaskContext.current().attempt() == 1) throw new IOException();
                    return n;
                });
        var failure = assertThrows(
                TaskFailedException.class,
                () -> twice.map(numbers(1), _ -> {
                    throw new IOException();
                }));

        assertEquals(numbers(200), results);
        assertEquals(300, gate.told().size());
        assertTrue(failure.getMessage().contains("attempt 2"), failure.getMessage());
    }

    @Test
    default void aTimeoutLimitsTheWholeMap() {
        TaskBuilder brief = mobula().task().timeout(Duration.ofMillis(100));

        assertThrows(
                TaskTimedOutException.class,
                () -> brief.mapLazily(Stream.generate(() -> 1), n -> n).forEach(_ -> {}));
    }

    @Test
    default void aMapRefusesOptionsThatWouldApplyToItsBatches() {
        TaskBuilder task = mobula().task();
        for (TaskBuilder wrong : List.of(task.isolated(Isolation.process()), task.buffer(StreamBuffer.of(1))))
            assertThrows(IllegalArgumentException.class, () -> wrong.map(numbers(1), n -> n));
    }

    @Test
    default void aFunctionThatChangesItsCapturesIsStopped() {
        var random = new Random(1);

        var failure = assertThrows(TaskFailedException.class, () -> mobula().map(numbers(9), _ -> random.nextInt()));

        assertEquals(
                ErrorCode.CAPTURE_CHANGED,
                assertInstanceOf(CaptureException.class, failure.getCause()).code());
        assertTrue(failure.getMessage().contains("(item 0) failed"), failure.getMessage());
        assertTrue(failure.getMessage().contains("java.util.Random"), failure.getMessage());
    }

    @Test
    default void aFunctionThatReordersItsRefsIsStopped() {
        var turns = new ArrayDeque<>(List.of(mobula().put(0), mobula().put(1)));

        var failure =
                assertThrows(TaskFailedException.class, () -> mobula().map(numbers(9), _ -> turns.add(turns.remove())));

        assertInstanceOf(CaptureException.class, failure.getCause());
    }

    @Test
    default void theCapturesOfAMapTravelToEachNodeOnceWithTheValuesOfTheCall() {
        var table = new byte[1 << 20];
        long before = mobula().cluster().traffic().sentBytes();

        Stream<Byte> results = mobula().mapLazily(numbers(2_000).stream(), n -> table[n]);
        Arrays.fill(table, (byte) 1);

        assertEquals(List.of((byte) 0), results.distinct().toList());
        long copies = (mobula().cluster().traffic().sentBytes() - before) / table.length;
        assertTrue(copies <= mobula().cluster().nodes().size(), copies + " copies");
    }

    @Test
    default void refsTravelInTheFunctionTheItemsAndTheResultsOfAMap() {
        Mobula session = mobula();
        ObjectRef<Integer> ten = session.submit(() -> 10);

        List<ObjectRef<Integer>> sums =
                session.map(List.of(session.put(1), session.put(2)), ref -> session.put(ref.get() + ten.get()));

        assertEquals(List.of(11, 12), session.getAll(sums));
    }

    @Test
    default void mapsNestAndChainInTasksThatHaveAllCpus() {
        Mobula session = mobula();

        List<Integer> sums = session.task()
                .cpus(cpusOfNode())
                .map(
                        numbers(4),
                        factor -> session.mapLazily(
                                        session.mapLazily(numbers(100).stream(), n -> n + 1), n -> n * factor)
                                .reduce(0, Integer::sum));

        assertEquals(List.of(0, 5050, 10_100, 15_150), sums);
    }
}
