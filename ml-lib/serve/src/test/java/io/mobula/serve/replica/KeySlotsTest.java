package io.mobula.serve.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@SuppressWarnings("ThreadPriorityCheck") // a yield only makes races likelier
class KeySlotsTest {
    private final List<String> events = new CopyOnWriteArrayList<>();

    /** The loads that have not begun. */
    private final Queue<Runnable> loads = new ArrayDeque<>();

    private KeySlots slots(int max) {
        return new KeySlots(
                max,
                key -> {
                    events.add("+" + key);
                    if (key.equals("bad")) throw new IOException(key);
                    return (AutoCloseable) () -> events.add("-" + key);
                },
                loads::add);
    }

    private KeySlots.Slot loaded(KeySlots slots, String key) throws Exception {
        KeySlots.Slot slot = slots.acquire(key);
        if (!loads.isEmpty()) loads.remove().run();
        slots.await(slot);
        return slot;
    }

    /** Returns when the work waits. */
    private static <T> Future<T> blocked(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread thread = Thread.ofPlatform().daemon().start(task);
        while (thread.getState() != Thread.State.WAITING) {
            assertFalse(task.isDone());
            Thread.yield();
        }
        return task;
    }

    @Test
    void dropsTheObjectThatWasUsedLongestAgoBeforeItLoadsTheNext() throws Exception {
        KeySlots slots = slots(2);
        for (String key : List.of("a", "b", "a")) slots.release(loaded(slots, key));
        slots.forEach(_ -> {});
        for (String key : List.of("c", "a", "b")) slots.release(loaded(slots, key));
        slots.closeAll();
        assertEquals(List.of("+a", "+b", "-b", "+c", "-c", "+b", "-a", "-b"), events);
    }

    @Test
    void allUsersShareOneLoadAndOneFailureAndTheNextUserTriesAgain() throws Exception {
        KeySlots slots = slots(1);
        List<KeySlots.Slot> users = List.of(slots.acquire("bad"), slots.acquire("bad"));
        loads.remove().run();
        for (KeySlots.Slot slot : users) assertThrows(KeySlots.NotLoaded.class, () -> slots.await(slot));
        assertThrows(KeySlots.NotLoaded.class, () -> loaded(slots, "bad"));
        KeySlots.Slot first = slots.acquire("a");
        assertSame(slots.await(loaded(slots, "a")), slots.await(first));
        assertEquals(List.of("+bad", "+bad", "+a"), events);
    }

    @Test
    void aBusyObjectIsNotClosedAndCannotKeepOtherKeysOut() throws Exception {
        KeySlots slots = slots(1);
        KeySlots.Slot busy = loaded(slots, "a");
        KeySlots.Slot other = slots.acquire("b");
        Future<?> load = blocked(Executors.callable(loads.remove()));
        Future<KeySlots.Slot> next = blocked(() -> slots.acquire("a"));
        assertEquals(List.of("+a"), events);
        slots.release(busy);
        load.get();
        slots.await(other);
        next.get();
        assertEquals(List.of("+a", "-a", "+b"), events);
    }

    @Test
    void aLoadThatWaitsForRoomEndsWhenItsUsersGiveUp() throws Exception {
        KeySlots slots = slots(1);
        loaded(slots, "a");
        KeySlots.Slot other = slots.acquire("b");
        Future<?> load = blocked(Executors.callable(loads.remove()));
        slots.release(other);
        load.get();
        loaded(slots, "a");
        assertEquals(List.of("+a"), events);
    }

    @Test
    void aLoadThatHasRoomContinuesWithoutUsersAndIsClosedAfterTheEnd() throws Exception {
        KeySlots slots = slots(1);
        slots.release(slots.acquire("a"));
        slots.closeAll();
        loads.remove().run();
        assertEquals(List.of("+a", "-a"), events);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 8})
    void manyThreadsNeverSeeAClosedObjectOrTooManyOrTwoOfAKey(int max) throws Exception {
        Set<String> open = ConcurrentHashMap.newKeySet();
        var slots = new KeySlots(
                max,
                key -> {
                    synchronized (open) {
                        assertTrue(open.add(key) && open.size() <= max);
                    }
                    return (AutoCloseable) () -> open.remove(key);
                },
                Thread::startVirtualThread);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Boolean>> users = IntStream.range(0, 6)
                    .<Callable<Boolean>>mapToObj(seed -> () -> {
                        var random = new Random(seed);
                        for (int i = 0; i < 500; i++) {
                            String key = "k" + random.nextInt(12);
                            KeySlots.Slot slot = slots.acquire(key);
                            if (random.nextInt(10) > 0) {
                                slots.await(slot);
                                Thread.yield();
                                assertTrue(open.contains(key));
                            }
                            slots.release(slot);
                            if (i % 50 == 0) slots.forEach(_ -> Thread.yield());
                        }
                        return true;
                    })
                    .toList();
            for (Future<Boolean> user : threads.invokeAll(users)) user.get();
        }
    }
}
