package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.RemoteCause;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.system.OutputTap;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Saved values, and the other services for durable runs that every mode has. */
interface RunStorageContract extends ContractBase {
    record Input(String name, ObjectRef<?> data) {}

    /** An exception that cannot travel. */
    final class WithThread extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial")
        final Thread thread = Thread.currentThread();
    }

    private static SavedValue save(Mobula session, Object value) {
        return RunStorage.of(session).save(value, "the input");
    }

    private static Object load(Mobula session, SavedValue value) {
        return RunStorage.of(session).load(value, Input.class.getClassLoader());
    }

    private static long[] numbers(int count) {
        return LongStream.range(0, count).toArray();
    }

    @Test
    default void smallValuesAreSavedWithoutFiles() throws Exception {
        for (Object value : Arrays.asList(null, 7, "text", List.of(1.5), new Input("a", null))) {
            SavedValue saved = save(mobula(), value);
            assertEquals(List.of(), saved.files());
            assertEquals(saved, save(mobula(), value));
            assertEquals(value, load(mobula(), saved));
        }
        int captured = Integer.parseInt("4");
        assertEquals(5, ((Task<?>) load(mobula(), save(mobula(), (Task<Integer>) () -> captured + 1))).call());
    }

    @Test
    default void exceptionsAreSavedEvenIfTheyCannotTravel() {
        var loaded = (IOException) load(mobula(), save(mobula(), new IOException("outer", new Error("inner"))));
        assertEquals("inner", loaded.getCause().getMessage());

        var replaced = (RemoteCause) load(mobula(), save(mobula(), new WithThread()));
        assertTrue(replaced.toString().contains("WithThread"), replaced.toString());
    }

    @Test
    default void largeSavedValuesTravelBetweenProgramAndActor() {
        SavedValue saved = save(mobula(), List.of("a", numbers(400_000), "b", numbers(1_000)));
        assertEquals(1, saved.files().size());
        assertTrue(RunStorage.of(mobula()).claim(saved));

        ActorHandle<List<SavedValue>> actor = mobula().start(ArrayList::new);
        SavedValue part = actor.call(_ -> save(Mobula.current(), ((List<?>) load(Mobula.current(), saved)).get(1)))
                .get();
        actor.kill();

        assertArrayEquals(numbers(400_000), (long[]) load(mobula(), part));
    }

    @Test
    default void savedSegmentsMayBeConfinedToTheirThread() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment segment = arena.allocate(300_000).fill((byte) 3);
            assertEquals(-1, segment.mismatch((MemorySegment) load(mobula(), save(mobula(), segment))));
        }
    }

    private static Input nestedRefs(Mobula session) {
        ObjectRef<long[]> result = session.submit(() -> numbers(50_000));
        return new Input("outer", session.put(List.of(result, session.put(5), session.put(numbers(3_000)))));
    }

    @Test
    default void savedRefsOutliveTheirProgramAndEqualThoseOfEqualValues() {
        SavedValue saved;
        try (Mobula first = another()) {
            saved = save(first, nestedRefs(first));
        }
        var input = (Input) load(mobula(), saved);

        assertEquals(saved, save(mobula(), input));
        assertEquals(saved, save(mobula(), nestedRefs(mobula())));
        var refs = (List<?>) input.data().get();
        var large = (ObjectRef<?>) refs.getFirst();
        assertArrayEquals(numbers(50_000), (long[]) large.get());
        assertEquals(
                50_000, mobula().submit(() -> ((long[]) large.get()).length).get());
        assertEquals(5, ((ObjectRef<?>) refs.get(1)).get(Duration.ofSeconds(60)));
    }

    @Test
    default void manySavedRefsStayDifferentRefsAndKeepTheBytesSmall() {
        SavedValue saved = save(
                mobula(),
                IntStream.range(0, 500).mapToObj(i -> mobula().put(i % 2)).toList());
        var refs = (List<?>) load(mobula(), saved);

        assertTrue(saved.bytes().length <= SavedValue.MOST_INLINE_BYTES);
        assertEquals(500, Set.copyOf(refs).size());
        assertEquals(1, ((ObjectRef<?>) refs.getLast()).get());
    }

    @Test
    default void savedBodyUsesItsSessionRefAndDetachedActorOnAThreadThatIsNoTask() {
        Mobula session = mobula();
        ActorHandle<List<Integer>> actor =
                session.actor().name("saved").detached().start(() -> List.of(1, 2));
        ObjectRef<Input> ref = session.put(new Input("a", null));
        Task<String> body = () -> ref.get().name()
                + actor.call(List::size).get()
                + session.<Input>submit(() -> new Input("b", null)).get().name();
        SavedValue saved = save(session, body);

        ObjectRef<Object> result = session.task().cpus(0).submit(() -> {
            var outside = new FutureTask<Object>(() -> ((Task<?>) load(session, saved)).call());
            Thread.ofVirtual().start(outside);
            return outside.get();
        });

        assertEquals("a2b", result.get());
        actor.kill();
    }

    @Test
    default void savingRefusesWhatEndsWithTheProgram() {
        ActorHandle<List<Integer>> mortal = mobula().start(ArrayList::new);
        var refusal = assertThrows(ValueException.class, () -> save(mobula(), (Task<String>) () -> mortal.id()));
        mortal.kill();
        assertTrue(
                refusal.getMessage().matches("Could not save the input: .*captured mortal.*detached.*"),
                refusal.getMessage());

        assertThrows(ValueException.class, () -> save(mobula(), List.of(Thread.currentThread())));
        ObjectRef<Integer> failed = mobula().submit(() -> Integer.parseInt("none"));
        assertThrows(TaskFailedException.class, () -> save(mobula(), failed));
    }

    @Test
    default void savedValueWithoutItsFileIsLost() {
        SavedValue saved = save(mobula(), numbers(5_000));
        String unknown = "0".repeat(64);
        String bytes = new String(saved.bytes(), StandardCharsets.ISO_8859_1)
                .replace(saved.files().getFirst().sha256(), unknown);
        var lost = new SavedValue(
                bytes.getBytes(StandardCharsets.ISO_8859_1), List.of(new SavedValue.File(unknown, 40_000)));

        assertFalse(RunStorage.of(mobula()).claim(lost));
        assertThrows(ObjectLostException.class, () -> load(mobula(), lost));
    }

    @Test
    default void sessionsOfOneJobShareTheirStorageAndProgramName() {
        RunStorage storage = RunStorage.of(mobula());

        assertSame(storage, RunStorage.of(mobula().withNamespace("other")));
        assertEquals(
                storage.program(),
                mobula().submit(() -> RunStorage.of(Mobula.current()).program()).get());
        try (Mobula other = another()) {
            assertEquals(
                    storage.isEmbedded(),
                    !storage.program().equals(RunStorage.of(other).program()));
        }
    }

    @Test
    default void actionBeforeCloseRunsOnceWhileTheSessionStillWorks() {
        var seen = new ArrayList<Integer>();
        Mobula session = another();
        RunStorage.of(session)
                .beforeClose(() -> seen.add(session.<Integer>submit(() -> 1).get()));
        session.close();
        session.close();

        assertEquals(List.of(1), seen);
    }

    @Test
    default void actionBeforeCloseOfATaskRunsWhenItsJobEnds() {
        String mark = folder().resolve("ended-" + UUID.randomUUID()).toString();
        try (Mobula session = another()) {
            session.submit(() -> RunStorage.of(session).beforeClose(() -> new File(mark).mkdir()))
                    .get();
            assertFalse(new File(mark).exists());
        }
        ContractBase.until("the action has run", new File(mark)::exists);
    }

    @Test
    default void outputOfATaskCanBeTapped() {
        ObjectRef<String> printed = mobula().submit(() -> {
            var copy = new ByteArrayOutputStream();
            OutputTap.call(copy, () -> System.out.printf("tapped%n"));
            return copy.toString(StandardCharsets.UTF_8);
        });

        assertEquals("tapped", printed.get().strip());
    }
}
