package io.mobula.session;

import static io.mobula.session.ContractBase.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Released refs, handles and segments stay reachable in these tests, so no garbage collection can end their holds. */
public abstract class ExplicitHoldsContract {
    private static final int MIB = 1 << 20;
    private static final Queue<Object> RELEASED = new ConcurrentLinkedQueue<>();

    @TempDir
    Path folder;

    private Mobula mobula;
    private Gate gate;

    /** A session with a store that child processes can map. */
    protected abstract Mobula open();

    @BeforeEach
    void openSession() {
        mobula = open();
        gate = Gate.in(folder);
    }

    @AfterEach
    void nothingStaysHeld() {
        try {
            until("all own refs are freed", () -> ownRefs() == 0);
        } finally {
            mobula.close();
            RELEASED.clear();
        }
    }

    private int ownRefs() {
        return JobRuntime.of(mobula).process().refs().ownCount();
    }

    static void release(Object... all) {
        for (Object one : all) {
            RELEASED.add(one);
            Providers.get().release(one);
        }
    }

    private static <T> T take(ObjectRef<T> ref) {
        try {
            return ref.get();
        } finally {
            release(ref);
        }
    }

    record Named(Gate gate, String name) implements AutoCloseable {
        String pass() throws InterruptedException {
            gate.pass("in " + name);
            return name;
        }

        @Override
        public void close() {
            gate.mark(name + " ended");
        }
    }

    private ActorHandle<Named> start(String name) {
        Gate shared = gate;
        ActorHandle<Named> actor = mobula.actor().name(name).start(() -> new Named(shared, name));
        assertEquals(name, take(actor.call(Named::name)));
        return actor;
    }

    private ObjectRef<String> waiting() {
        Gate shared = gate;
        return mobula.task().cpus(0).submit(() -> {
            shared.pass();
            return "open";
        });
    }

    @Test
    void aReleasedActorEndsAfterItsQueuedCalls() throws Exception {
        ActorHandle<Named> actor = start("a");
        ObjectRef<String> first = actor.call(Named::pass);
        ObjectRef<String> later = waiting();
        ObjectRef<String> second = actor.withTimeout(Duration.ofMinutes(1)).call(a -> take(later) + a.name());
        release(actor, later);
        assertThrows(IllegalStateException.class, () -> actor.call(Named::name));
        assertThrows(RuntimeException.class, () -> mobula.put(actor));
        gate.until("in a");
        gate.open();
        assertEquals(List.of("a", "opena"), List.of(take(first), take(second)));
        gate.until("a ended");
    }

    @Test
    void anActorThatIsReleasedAtItsStartEnds() {
        for (int i = 0; i < 20; i++) release(mobula.start(StringBuilder::new));
        ActorHandle<Named> last = start("last");
        release(last);
        until(
                "none lives",
                () -> JobRuntime.of(mobula).process().actors().living().isEmpty());
    }

    @Test
    void aWaitingTaskKeepsWhatItHasCaptured() throws Exception {
        ActorHandle<Named> actor = start("a");
        List<ObjectRef<byte[]>> inside = List.of(mobula.put(new byte[MIB]));
        ObjectRef<String> later = waiting();
        ObjectRef<String> task = mobula.submit(() -> {
            String text = later.get()
                    + take(actor.call(Named::name))
                    + inside.getFirst().get().length;
            release(actor, inside.getFirst());
            return text;
        });
        release(actor, inside.getFirst(), later);
        gate.open();
        assertEquals("opena" + MIB, take(task));
        gate.until("a ended");
    }

    @Test
    void aWaitingChildKeepsARefThatCameWithItsParent() {
        Gate shared = gate;
        List<ObjectRef<byte[]>> inside = List.of(mobula.put(new byte[MIB]));
        ObjectRef<ObjectRef<Integer>> parent = mobula.submit(() -> {
            ObjectRef<Void> later = Mobula.current().task().cpus(0).submit(() -> shared.pass());
            ObjectRef<Integer> child = Mobula.current()
                    .task()
                    .after(later)
                    .submit(() -> inside.getFirst().get().length);
            release(inside.getFirst(), later);
            Providers.get().afterResult(() -> {
                release(child);
                shared.mark("parent gone");
            });
            return child;
        });
        release(inside.getFirst());
        ObjectRef<Integer> child = take(parent);
        until("the parent is gone", () -> gate.isMarked("parent gone"));
        gate.open();
        assertEquals(MIB, take(child));
    }

    @Test
    void anActorKeepsWhatItsFactoryHasCapturedUntilItEnds() throws Exception {
        Gate shared = gate;
        ActorHandle<Named> inner = start("inner");
        List<ObjectRef<String>> inside = List.of(mobula.put("ref"));
        byte[] large = new byte[MIB];
        ActorHandle<Named> outer = mobula.start(() -> {
            shared.pass();
            String name = take(inner.call(Named::name)) + take(inside.getFirst()) + large.length;
            release(inner);
            return new Named(shared, name);
        });
        release(inner, inside.getFirst());
        gate.open();
        assertEquals("innerref" + MIB, take(outer.call(Named::name)));
        assertFalse(gate.isMarked("inner ended"), "a restart would need it");
        release(outer);
        gate.until("inner ended");
    }

    @Test
    void aRefusedActorKeepsNothing() {
        ActorHandle<Named> first = start("taken");
        ObjectRef<String> ref = mobula.put("ref");
        assertThrows(
                RuntimeException.class, () -> mobula.actor().name("taken").start(() -> new StringBuilder(ref.get())));
        release(ref, first);
    }

    @Test
    void aStoredValueAndAnElementKeepTheirHandles() throws Exception {
        ActorHandle<Named> actor = start("a");
        ObjectRef<ActorHandle<Named>> box = mobula.put(actor);
        release(actor);
        try (ObjectStream<ActorHandle<Named>> stream = mobula.stream(out -> {
            ActorHandle<Named> read = take(box);
            out.emit(read);
            release(read);
        })) {
            release(box);
            for (ActorHandle<Named> element : stream) {
                assertEquals("a", take(element.call(Named::name)));
                release(element);
            }
        }
        gate.until("a ended");
    }

    @Test
    void handlesFromFindAndSelfAreReleased() throws Exception {
        ActorHandle<Named> actor = start("a");
        ActorHandle<Named> found = mobula.find(Named.class, "a").orElseThrow();
        release(actor);
        ActorHandle<Named> self = take(found.call(_ -> {
            ActorHandle<Named> own = ActorContext.current().self(Named.class);
            Providers.get().afterResult(() -> release(own));
            return own;
        }));
        release(found);
        assertEquals("a", take(self.call(Named::name)));
        release(self);
        mobula.find(Named.class, "a").ifPresent(ExplicitHoldsContract::release); // the directory may not know yet
        gate.until("a ended");
    }

    @Test
    void largeCapturesAreFreedWhenNoRerunNeedsThem() {
        byte[] large = new byte[MIB];
        assertEquals(MIB, take(mobula.submit(() -> large.length)));
        until("the captures are freed", () -> ownRefs() == 0);
        ObjectRef<byte[]> stored = mobula.submit(() -> large);
        assertEquals(MIB, stored.get().length);
        assertEquals(2, ownRefs(), "the result, and the captures for its rerun");
        release(stored, mobula.submit(() -> large));
    }

    @Test
    void cancelledCallsLeaveNoHolds() throws Exception {
        ActorHandle<Named> callee = start("callee");
        for (int i = 0; i < 300; i++) {
            List<ObjectRef<Integer>> inside = List.of(mobula.put(i));
            ObjectRef<?> call = callee.call(_ -> {
                Providers.get().afterResult(() -> release(inside.getFirst()));
                return inside;
            });
            release(inside.getFirst());
            call.cancel();
            release(call);
        }
        assertEquals("callee", take(callee.call(Named::name)));
        release(callee);
        gate.until("callee ended");
    }

    @Test
    void theActionAfterAResultRunsHoweverTheWorkEnds() throws Exception {
        Gate shared = gate;
        ActorHandle<Named> actor = start("a");
        ObjectRef<Object> failed = mobula.submit(() -> {
            Providers.get().afterResult(() -> shared.mark("failed"));
            throw new IOException("on purpose");
        });
        assertThrows(TaskFailedException.class, () -> take(failed));
        gate.until("failed");
        ObjectRef<Void> cancelled = mobula.submit(() -> {
            Providers.get().afterResult(() -> shared.mark("cancelled"));
            shared.pass("task");
        });
        gate.until("task");
        cancelled.cancel();
        gate.until("cancelled");
        ObjectRef<String> stage = actor.callAsync(a -> {
            Providers.get().afterResult(() -> shared.mark("stage"));
            var later = new CompletableFuture<String>();
            Thread.startVirtualThread(() -> {
                try {
                    later.complete(a.pass());
                } catch (InterruptedException e) {
                    later.completeExceptionally(e);
                }
            });
            return later;
        });
        assertEquals("a", take(actor.call(Named::name)));
        assertFalse(gate.isMarked("stage"));
        gate.open();
        assertEquals("a", take(stage));
        gate.until("stage");
        release(actor);
        assertThrows(IllegalStateException.class, () -> Providers.get().afterResult(() -> {}));
    }

    record Value(List<Object> held, MemorySegment bytes) {
        static Value of(MemorySegment bytes) {
            return new Value(List.of(), bytes.asReadOnly());
        }
    }

    /** Writes as a child process does. */
    static void writeLast(SharedMemory memory, MemorySegment bytes, int last) throws IOException {
        SharedMemory.Place place = memory.placeOf(bytes).orElseThrow();
        try (var file = FileChannel.open(Path.of(place.file()), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) last}), place.offset() + bytes.byteSize() - 1);
        }
    }

    static int last(MemorySegment bytes) {
        return bytes.get(ValueLayout.JAVA_BYTE, bytes.byteSize() - 1);
    }

    @Test
    void aReleasedSegmentGivesItsPlaceBack() throws Exception {
        SharedMemory memory = Providers.get().sharedMemory(mobula);
        MemorySegment reserved = memory.reserve(MIB).orElseThrow();
        long start = memory.placeOf(reserved).orElseThrow().offset();
        memory.release(reserved.asSlice(5));
        memory.release(reserved);
        memory.release(MemorySegment.ofArray(new byte[1]));
        ObjectRef<?> ref;
        try (var object =
                memory.reserveObject(mobula, Value.of(MemorySegment.NULL), MIB).orElseThrow()) {
            writeLast(memory, object.place(), 7);
            ref = object.seal(Value.of(object.place()));
        }
        MemorySegment read = ((Value) take(ref)).bytes();
        assertTrue(memory.placeOf(read).orElseThrow().offset() < start + MIB);
        MemorySegment beside = memory.reserve(MIB).orElseThrow();
        writeLast(memory, beside, 8);
        assertEquals(7, last(read), "the segment outlives the ref");
        memory.release(beside);
        memory.release(read);
        assertEquals(
                start,
                memory.placeOf(memory.reserve(MIB).orElseThrow()).orElseThrow().offset());
        RELEASED.addAll(List.of(reserved, read, beside));
    }

    record InPlace(int last) implements ActorCall<Named, Value> {
        @Override
        public Value on(Named actor) throws IOException {
            SharedMemory memory = SharedMemory.current();
            Value empty = Value.of(MemorySegment.NULL);
            assertTrue(memory.reserveResult(Named.class, empty, MIB).isEmpty());
            MemorySegment place =
                    memory.reserveResult(InPlace.class, empty, MIB).orElseThrow();
            writeLast(memory, place, last);
            if (last < 0) throw new IOException("on purpose");
            actor.gate().tell("at " + memory.placeOf(place).orElseThrow().offset());
            return last == 0 ? empty : Value.of(place);
        }
    }

    @Test
    void aPlainCallWritesItsResultInPlace() {
        ActorHandle<Named> actor = start("a");
        assertThrows(TaskFailedException.class, () -> take(actor.call(new InPlace(-1))));
        var other = assertThrows(TaskFailedException.class, () -> take(actor.call(new InPlace(0))));
        assertTrue(other.getMessage().contains("differs from the one that was announced"), other.getMessage());
        Value value = take(actor.call(new InPlace(9)));
        assertEquals(MIB, value.bytes().byteSize());
        assertEquals(9, last(value.bytes()));
        assertNotNull(
                Providers.get().sharedMemory(mobula).placeOf(value.bytes()).orElse(null));
        Providers.get().sharedMemory(mobula).release(value.bytes());
        release(actor);
    }
}
