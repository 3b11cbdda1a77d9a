package io.mobula.session;

import static io.mobula.session.ContractBase.failure;
import static io.mobula.session.ContractBase.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Restorable;
import io.mobula.api.Task;
import io.mobula.api.TimerListener;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors by key. Most tests share one definition, and each has keys of its own. */
interface KeysContract extends ContractBase {
    /** Its state is a list of words. A timer that is named after the folder of a gate fails once. */
    final class Notes implements Restorable<List<String>>, TimerListener, AutoCloseable {
        final String key;
        final Map<String, List<Integer>> pages = ActorContext.current().savedMap("pages");
        final List<List<Integer>> open = new ArrayList<>();
        final List<String> words = new ArrayList<>();
        final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        Optional<Gate> closing = Optional.empty();
        boolean broken;

        Notes(String key) {
            if (key.equals("cannot wake")) throw new IllegalStateException("no such user");
            this.key = key;
        }

        int add(String word) {
            words.add(word);
            return words.size();
        }

        @Override
        public List<String> snapshot() {
            if (broken) throw new IllegalStateException("cannot save");
            return words;
        }

        @Override
        public void restore(List<String> saved) {
            words.addAll(saved);
        }

        @Override
        public void onTimer(String name) {
            if (name.equals("expire")) ActorContext.current().exit();
            else words.add("timer " + name);
            if (!name.startsWith("/")) return;
            var attempts = new Gate(name);
            attempts.tell("fired");
            if (attempts.told().size() == 1) throw new IllegalStateException("a passing failure");
        }

        @Override
        public void close() {
            closing.ifPresent(gate -> gate.mark("closed"));
        }
    }

    private ActorsByKey<Notes> notes() {
        return mobula().byKey(Notes.class, "notes").define(KeyOptions.DEFAULT.sleepAfter(Duration.ZERO), Notes::new);
    }

    private static List<String> words(KeyHandle<Notes> key) {
        return key.call(Notes::snapshot).get();
    }

    private void awaitSleep(KeyHandle<Notes> key) throws InterruptedException {
        Gate gate = gate();
        key.run(notes -> notes.closing = Optional.of(gate)).get();
        gate.until("closed");
    }

    @Test
    default void eachKeyGetsItsCallsInOrder() {
        ActorsByKey<Notes> notes = notes();
        var sizes = new ArrayList<ObjectRef<Integer>>();
        for (int i = 0; i < 2_000; i++) sizes.add(notes.of("order/" + i % 100).call(n -> n.add("x")));
        assertEquals(IntStream.range(0, 2_000).mapToObj(i -> i / 100 + 1).toList(), mobula().getAll(sizes));
    }

    @Test
    default void aKeyWakesWithItsStateAndItsMaps() throws InterruptedException {
        KeyHandle<Notes> key = notes().of("眠い");
        key.send(n -> n.add("kept"));
        key.send(n -> n.pages.put("one", new ArrayList<>(List.of(1))));
        key.send(n -> n.pages.get("one").add(2));
        awaitSleep(key);
        assertEquals(List.of("kept"), words(key));
        assertEquals(Map.of("one", List.of(1, 2)), key.call(n -> n.pages).get());
        assertEquals(List.of("one"), List.copyOf(key.call(n -> n.pages.keySet()).get()));
        assertEquals(
                List.of(List.of(1, 2)),
                List.copyOf(key.call(n -> n.pages.values()).get()));
        assertEquals(
                Map.of("one", List.of(1, 2)).entrySet(),
                key.call(n -> n.pages.entrySet()).get());
        assertEquals("眠い", key.call(n -> n.key).get());
    }

    @Test
    default void aSlowKeyAndAnAwaitedRefHoldUpNoOtherKey() {
        ActorsByKey<Notes> notes = notes();
        Gate gate = gate();
        ObjectRef<String> late = mobula().task().cpus(0).submit(() -> {
            gate.pass();
            return "late";
        });
        ObjectRef<Integer> first = notes.of("slow").call(n -> n.add(late.get()));
        ObjectRef<Integer> cancelled = notes.of("slow").call(n -> n.add("cancelled"));
        ObjectRef<Integer> last = notes.of("slow").call(n -> n.add("last"));
        cancelled.cancel();
        mobula().getAll(IntStream.range(0, 200)
                .mapToObj(i -> notes.of("fast/" + i).call(n -> n.add("x")))
                .toList());
        gate.open();
        assertEquals(List.of(1, 2), mobula().getAll(List.of(first, last)));
    }

    @Test
    default void aCallThatThrowsOrCannotBeSavedIsUndone() {
        KeyHandle<Notes> key = notes().of("failing");
        KeyHandle<Notes> other = notes().of("never told");
        key.run(n -> n.add("before the exception"));
        failure(TaskFailedException.class, ErrorCode.TASK_FAILED, key.run(n -> {
            n.add("undone");
            n.pages.put("undone", List.of());
            other.send(o -> o.add("undone"));
            ActorContext.current().setTimer("undone", Duration.ZERO);
            ActorContext.current().exit();
            throw new IOException("on purpose");
        }));
        assertEquals(List.of(), key.call(_ -> words(other)).get());
        failure(TaskFailedException.class, ErrorCode.TASK_FAILED, key.run(n -> {
            n.add("unsaved");
            n.pages.put("unsaved", List.of());
            n.broken = true;
        }));
        assertEquals(List.of("before the exception"), words(key));
        assertEquals(0, key.call(n -> n.pages.size()).get());
    }

    @Test
    default void aSendThatCannotBeSavedIsRefused() {
        KeyHandle<Notes> key = notes().of("gets no ref");
        ObjectRef<String> word = mobula().put("word");
        Task<String> sending = () -> assertThrows(MobulaException.class, () -> key.send(n -> n.add(word.get())))
                .getMessage();
        for (ObjectRef<String> refusal : List.of(mobula().submit(sending), key.<String>call(_ -> sending.call())))
            assertTrue(refusal.get().contains("cannot hold a ref"), refusal.get());
        assertEquals(List.of(), words(key));
    }

    @Test
    default void aKeyThatCannotWakeFailsOnlyItsOwnCalls() {
        ActorsByKey<Notes> notes = notes();
        var failed = failure(
                TaskFailedException.class,
                ErrorCode.TASK_FAILED,
                notes.of("cannot wake").call(Notes::snapshot));
        assertEquals("no such user", failed.getCause().getMessage());
        assertEquals(List.of(), notes.keys("cannot").toList());
    }

    @Test
    default void keysAreListedInOrderAndDeleted() {
        ActorsByKey<Notes> notes = notes();
        List<String> keys =
                IntStream.range(0, 100).mapToObj(i -> "list/" + i).sorted().toList();
        mobula().getAll(keys.stream()
                .map(key -> notes.of(key).run(n -> n.pages.put("p", List.of(n.add("x")))))
                .toList());
        assertEquals(keys, notes.keys("list/").toList());
        notes.of("list/0").delete().get();
        assertEquals(keys.subList(1, 100), notes.keys("list/").toList());
        assertEquals(
                0, notes.of("list/0").call(n -> n.words.size() + n.pages.size()).get());
    }

    @Test
    default void timersFireOnceAndMayDeleteTheirKey() {
        ActorsByKey<Notes> notes = notes();
        KeyHandle<Notes> key = notes.of("timers");
        key.run(_ -> {
            ActorContext.current().setTimer("cancelled", Duration.ZERO);
            ActorContext.current().cancelTimer("cancelled");
            ActorContext.current().setTimer("moved", Duration.ofDays(1));
            ActorContext.current().setTimer("far", Duration.ofDays(365_000));
        });
        key.run(_ -> ActorContext.current().setTimer("moved", Duration.ofMillis(20)));
        until("the timer fires", () -> !words(key).isEmpty());
        assertEquals(List.of("timer moved"), words(key));
        key.run(_ -> ActorContext.current().setTimer("expire", Duration.ZERO));
        until("the key is deleted", () -> notes.keys("timers").findAny().isEmpty());
    }

    @Test
    default void aTimerThatFailsIsUndoneAndFiresAgain() {
        KeyHandle<Notes> key = notes().of("failing timer");
        Gate gate = gate();
        key.run(_ -> ActorContext.current().setTimer(gate.folder(), Duration.ZERO))
                .get();
        until("the timer fires again", () -> gate.told().size() == 2);
        assertEquals(List.of("timer " + gate.folder()), words(key));
    }

    @Test
    default void anInterruptedCallIsUndone() throws InterruptedException {
        KeyHandle<Notes> key = notes().of("interrupted");
        Gate gate = gate();
        ObjectRef<Void> call = key.run(n -> {
            n.add("question");
            gate.pass("asked");
            n.add("answer");
        });
        gate.until("asked");
        call.cancel();
        assertEquals(List.of(), words(key));
    }

    @Test
    default void aNewVersionNeitherRepeatsNorLosesCallsBetweenKeys() {
        ActorsByKey<Notes> notes = mobula().byKey(Notes.class, "nested").define(_ -> new Notes("first"));
        var calls = new ArrayList<ObjectRef<Void>>();
        var defined = CompletableFuture.runAsync(() -> notes.define(_ -> new Notes("second")));
        for (int i = 0; i < 200 || !defined.isDone(); i++) {
            int number = i % 50;
            calls.add(notes.of("outer " + number).run(_ -> {
                notes.of("inner " + number).run(n -> n.add("awaited")).get();
                notes.of("inner " + number).send(n -> n.add("sent"));
            }));
            if (i >= 100) calls.get(i - 100).get();
        }
        defined.join();
        mobula().getAll(calls);
        ToIntFunction<String> count = word -> notes.keys("inner")
                .mapToInt(key -> Collections.frequency(words(notes.of(key)), word))
                .sum();
        assertEquals(calls.size(), count.applyAsInt("awaited"));
        until("all sent calls have run", () -> count.applyAsInt("sent") == calls.size());
        notes.remove();
    }

    @Test
    default void tasksAndKeysCallKeys() {
        ActorsByKey<Notes> notes = notes();
        KeyHandle<Notes> inner = notes.of("inner");
        assertEquals(
                1, mobula().submit(() -> inner.call(n -> n.add("task")).get()).get());
        List<ObjectRef<Integer>> calls = IntStream.range(0, 100)
                .mapToObj(i -> notes.of("outer/" + i)
                        .call(_ -> inner.call(n -> n.add("key")).get()))
                .toList();
        assertEquals(101, Collections.max(mobula().getAll(calls)));
    }

    @Test
    default void theCallsOfAKeyKeepTheirOrderWhileItSleeps() throws InterruptedException {
        ActorsByKey<Notes> notes = notes();
        KeyHandle<Notes> receiver = notes.of("receiver");
        KeyHandle<Notes> sender = notes.of("sender");
        Gate gate = gate();
        int moreThanAShardTakes = 1_100;
        sender.run(_ -> {
                    receiver.send(_ -> gate.pass());
                    for (int i = 0; i < moreThanAShardTakes; i++)
                        receiver.send(
                                n -> n.pages.merge("count", List.of(1), (count, _) -> List.of(count.getFirst() + 1)));
                })
                .get();
        awaitSleep(sender);

        // One level deeper than before.
        ObjectRef<List<Integer>> count = notes.of("outer sender")
                .call(_ -> sender.call(_ -> {
                            ObjectRef<List<Integer>> last = receiver.call(n -> n.pages.get("count"));
                            gate.open();
                            return last.get();
                        })
                        .get());
        assertEquals(List.of(moreThanAShardTakes), count.get());
    }

    @Test
    default void oneOfTwoKeysThatWaitForEachOtherIsToldSo() {
        ActorsByKey<Notes> notes = notes();
        Gate gate = gate();
        var calls = new ArrayList<ObjectRef<Integer>>();
        for (List<String> pair : List.of(List.of("ping", "pong"), List.of("pong", "ping")))
            calls.add(notes.of(pair.getFirst()).call(n -> {
                gate.mark(n.key);
                gate.until(pair.getLast());
                return notes.of(pair.getLast()).call(other -> other.add("x")).get();
            }));
        assertEquals(1, calls.getFirst().get());
        Throwable cause = failure(TaskFailedException.class, ErrorCode.TASK_FAILED, calls.getLast());
        while (cause.getCause() != null) cause = cause.getCause();
        assertEquals(
                ErrorCode.KEY_DEADLOCK,
                assertInstanceOf(MobulaException.class, cause).code());
        assertTrue(cause.getMessage().contains("key 'ping' of notes waits for key 'pong'"), cause.getMessage());
    }

    @Test
    default void aStreamOfAKeyChangesItsState() {
        KeyHandle<Notes> key = notes().of("stream");
        var sizes = new ArrayList<Integer>();
        try (ObjectStream<Integer> stream = key.stream((n, out) -> {
            for (int i = 0; i < 200; i++) out.emit(n.add("x"));
        })) {
            stream.forEach(sizes::add);
        }
        assertEquals(IntStream.rangeClosed(1, 200).boxed().toList(), sizes);
        assertEquals(200, words(key).size());
    }

    @Test
    default void aNewVersionTakesOverTheStateAndTheOpenCalls() {
        ActorsByKey<Notes> notes = mobula().byKey(Notes.class, "versions").define(_ -> new Notes("first"));
        var sizes = new ArrayList<ObjectRef<Integer>>();
        var defined = CompletableFuture.runAsync(() -> notes.define(_ -> new Notes("second")));
        for (int i = 0; i < 100 || !defined.isDone(); i++) {
            sizes.add(notes.of("key " + i % 10).call(n -> n.add("x")));
            if (i >= 50) sizes.get(i - 50).get();
        }
        defined.join();
        assertEquals(IntStream.range(0, sizes.size()).mapToObj(i -> i / 10 + 1).toList(), mobula().getAll(sizes));
        assertEquals("second", notes.of("key 1").call(n -> n.key).get());

        notes.remove();
        assertThrows(
                ActorDiedException.class,
                () -> notes.of("key 1").call(Notes::snapshot).get());
        assertEquals(List.of(), words(notes.define(Notes::new).of("key 1")));
        notes.remove();
    }

    @Test
    default void theStateOutlivesItsProgram() {
        try (Mobula first = another()) {
            first.byKey(Notes.class, "lasting")
                    .define(Notes::new)
                    .of("ada")
                    .call(n -> n.add("first"))
                    .get();
        }
        try (Mobula second = another()) {
            ActorsByKey<Notes> notes = second.byKey(Notes.class, "lasting").define(Notes::new);
            assertEquals(2, notes.of("ada").call(n -> n.add("second")).get());
            notes.remove();
        }
    }

    @Test
    default void badKeysAndUnknownNamesAreRefused() {
        ActorsByKey<Notes> notes = notes();
        for (String key : List.of("", "x".repeat(1 << 20), "\ud83d"))
            assertThrows(IllegalArgumentException.class, () -> notes.of(key));
        KeyHandle<Notes> unknown = mobula().byKey(Notes.class, "unknown").of("ada");
        assertEquals(
                ErrorCode.KEYS_NOT_DEFINED,
                assertThrows(ActorDiedException.class, () -> unknown.call(Notes::snapshot))
                        .code());
        KeyHandle<String> wrong = mobula().byKey(String.class, "notes").of("ada");
        assertThrows(IllegalArgumentException.class, () -> wrong.call(String::length));
        assertFalse(notes.keys("ada").findAny().isPresent());
    }

    @Test
    default void aSavedMapOfAPlainActorBehavesLikeATreeMap() {
        ActorHandle<Notes> actor = mobula().start(() -> new Notes("plain"));
        var expected = new TreeMap<String, List<Integer>>();
        var random = new Random(1);
        for (int round = 0; round < 40; round++) {
            long seed = random.nextLong();
            change(expected, seed);
            actor.send(n -> change(n.pages, seed));
        }
        assertEquals(
                List.copyOf(expected.entrySet()),
                List.copyOf(actor.call(n -> n.pages).get().entrySet()));
        assertEquals(expected.size(), actor.call(n -> n.pages.size()).get());
    }

    @Test
    default void aValueBelongsToTheMapUntilTheStageOfItsCallIsComplete() {
        ActorHandle<Notes> actor = mobula().start(() -> new Notes("plain"));
        ObjectRef<Boolean> changed = actor.callAsync(n -> {
            List<Integer> page = n.pages.computeIfAbsent("late", _ -> new ArrayList<>());
            return n.resumed.thenApply(_ -> page.add(1));
        });
        actor.call(n -> n.add("takes a snapshot")).get();
        actor.call(n -> n.resumed.complete(true)).get();
        assertTrue(changed.get());
        assertEquals(List.of(1), actor.call(n -> n.pages.get("late")).get());
    }

    @Test
    default void aValueBelongsToTheMapWhileACallThatHasTakenItFromAFieldIsOpen() {
        ActorHandle<Notes> actor = mobula().start(() -> new Notes("plain"));
        actor.call(n -> n.open.add(n.pages.computeIfAbsent("taken", _ -> new ArrayList<>())))
                .get();
        ObjectRef<Boolean> changed = actor.callAsync(n -> {
            List<Integer> page = n.open.removeFirst();
            return n.resumed.thenApply(_ -> page.add(1));
        });
        actor.call(n -> n.add("takes a snapshot")).get();
        actor.call(n -> n.resumed.complete(true)).get();
        assertTrue(changed.get());
        assertEquals(List.of(1), actor.call(n -> n.pages.get("taken")).get());
    }

    /** Its snapshot is whatever a call has chosen. */
    class Basket implements Restorable<Object> {
        final Map<String, List<String>> lists = ActorContext.current().savedMap("lists");
        final List<String> items = lists.computeIfAbsent("items", _ -> new ArrayList<>());
        Object state = Set.of(7);

        @Override
        public Object snapshot() {
            return state;
        }

        @Override
        public void restore(Object saved) {
            state = saved;
        }
    }

    final class BasketOfLongs extends Basket {
        @Override
        public Set<Long> snapshot() {
            return Set.of(7L);
        }
    }

    @Test
    default void aValueInAFieldStaysInItsMapAndAnUnfitSnapshotIsRefused() {
        ActorsByKey<Basket> baskets = mobula().byKey(Basket.class, "baskets").define(_ -> new Basket());
        KeyHandle<Basket> key = baskets.of("ada");
        for (String item : List.of("tea", "rice", "salt"))
            key.call(b -> b.items.add(item)).get();
        var withMap = assertThrows(MobulaException.class, key.run(b -> b.state = b.lists)::get);
        assertTrue(withMap.getMessage().contains("contains the saved map 'lists'"), withMap.getMessage());
        // The refusal has dropped the object, so these items come from the store.
        assertEquals(List.of("tea", "rice", "salt"), key.call(b -> b.items).get());

        assertThrows(CodeException.class, () -> baskets.define(_ -> new BasketOfLongs()));
        assertEquals(3, key.call(b -> b.items.size()).get());
        baskets.define(KeyOptions.DEFAULT.withoutStateCheck(), _ -> new BasketOfLongs());
        var unfit = assertThrows(MobulaException.class, key.call(b -> b.items)::get);
        assertTrue(unfit.getMessage().contains("cannot read the saved state of key 'ada'"), unfit.getMessage());
        baskets.remove();
    }

    @Test
    default void threadsLoseNoMergeOfASavedMap() {
        ActorHandle<Notes> actor = mobula().start(() -> new Notes("plain"));
        ObjectRef<Integer> sum = actor.call(_ -> {
            Map<String, Integer> counts = ActorContext.current().savedMap("counts");
            IntStream.range(0, 50_000).parallel().forEach(_ -> counts.merge("word", 1, Integer::sum));
            return counts.get("word");
        });
        assertEquals(50_000, sum.get());
    }

    private static void change(Map<String, List<Integer>> map, long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 100; i++) {
            String key = "key " + random.nextInt(500);
            switch (random.nextInt(4)) {
                case 0 -> map.remove(key);
                case 1 -> map.put(key, new ArrayList<>(random.ints(200).boxed().toList()));
                default -> map.computeIfAbsent(key, _ -> new ArrayList<>()).add(map.size());
            }
        }
        map.keySet().removeIf(key -> key.endsWith("" + Math.floorMod(seed, 100)));
    }

    @Test
    default void savedMapsNeedARestorableActorAndTimersAKey() {
        ActorHandle<Object> plain = mobula().start(Object::new);
        var noMap = failure(
                TaskFailedException.class,
                ErrorCode.TASK_FAILED,
                plain.call(_ -> ActorContext.current().savedMap("map")));
        assertTrue(noMap.getMessage().contains("is not Restorable"), noMap.getMessage());
        var noTimer = failure(
                TaskFailedException.class,
                ErrorCode.TASK_FAILED,
                plain.run(_ -> ActorContext.current().setTimer("timer", Duration.ZERO)));
        assertTrue(noTimer.getMessage().contains("Only actors by key"), noTimer.getMessage());
    }
}
