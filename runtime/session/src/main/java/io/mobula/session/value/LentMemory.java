package io.mobula.session.value;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SharedMemory;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.CopyKey;
import io.mobula.core.message.Outcome;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import io.mobula.session.stored.StoredValues;
import io.mobula.store.CopyKind;
import io.mobula.store.NewObject;
import io.mobula.store.ObjectStore;
import io.mobula.store.Pin;
import io.mobula.store.Reservation;
import io.mobula.wire.value.Layout;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Lends places of this process's store to child processes, if its memory is a file. */
final class LentMemory implements SharedMemory {
    /** A value needs room twice, until it has been copied from its place into its object. */
    private static final int MAX_SHARE_DIVISOR = 4;

    private final EncodedPayloads payloads;
    private final StoredValues values;
    private final ObjectStore store;

    /** The results that child processes are writing. */
    private final ConcurrentHashMap<HostedTask, Reservation> results = new ConcurrentHashMap<>();

    LentMemory(EncodedPayloads payloads, StoredValues values) {
        this.payloads = payloads;
        this.values = values;
        this.store = values.objects();
    }

    @Override
    public Optional<Place> placeOf(MemorySegment bytes) {
        return values.placeOf(bytes);
    }

    @Override
    public void release(MemorySegment bytes) {
        Pin.release(bytes);
    }

    @Override
    public Optional<MemorySegment> reserve(long sizeBytes) {
        if (!store.isShareable() || sizeBytes > store.capacityBytes() / MAX_SHARE_DIVISOR) return Optional.empty();
        CopyKey key = payloads.runtime().unusedKey();
        try (Reservation room = store.reserve(new NewObject(key, CopyKind.PRIMARY, sizeBytes, "a child process"));
                Pin pin = room.seal()) {
            store.free(key); // from now on, only pins keep the place
            return store.placeOf(pin.bytes()).map(_ -> pin.lasting());
        } catch (ObjectStoreFullException full) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<OpenObject> reserveObject(Mobula session, Object emptyValue, long sizeBytes) {
        if (!store.isShareable()) return Optional.empty();
        CellRef<?> ref = ((MobulaSession) session).beginPut("put");
        var key = new CopyKey(ref.cell.key(), 0);
        long headBytes = payloads.layOut(emptyValue).sizeBytes();
        Reservation room = store.reserve(new NewObject(key, CopyKind.PRIMARY, headBytes + sizeBytes, "put"));
        if (!keepIfShared(room)) return Optional.empty();
        return Optional.of(new OpenObject() {
            @Override
            public MemorySegment place() {
                return room.memory().asSlice(headBytes);
            }

            @Override
            public ObjectRef<?> seal(Object value) {
                sealAroundPlace(room, payloads.layOut(value));
                var stored = new Outcome.Stored(key, payloads.runtime().self(), headBytes + sizeBytes, List.of());
                payloads.runtime().process().complete(ref.cell, stored);
                return ref;
            }

            @Override
            public void close() {
                room.close();
            }
        });
    }

    @Override
    public Optional<MemorySegment> reserveResult(Class<?> body, Object emptyResult, long sizeBytes) {
        RunningTask running = RunningTask.current();
        HostedTask task = running == null ? null : running.task();
        // A call from another job has payloads of its own, which seal its result.
        return running != null && task != null && running.runtime().payloads().sharedMemory() instanceof LentMemory own
                ? own.reserveResult(task, body, emptyResult, sizeBytes)
                : Optional.empty();
    }

    /** The bodies of asynchronous calls, of streams and of calls to keys are wrappers, so they get no place. */
    private Optional<MemorySegment> reserveResult(HostedTask task, Class<?> body, Object emptyResult, long sizeBytes) {
        if (!store.isShareable()
                || !payloads.code(task).ownerName().equals(body.getName())
                || results.containsKey(task)) return Optional.empty();
        long headBytes = payloads.layOut(emptyResult).sizeBytes();
        Reservation room = store.reserve(new NewObject(
                EncodedPayloads.resultKey(task), CopyKind.PRIMARY, headBytes + sizeBytes, payloads.name(task)));
        if (!keepIfShared(room)) return Optional.empty();
        results.put(task, room);
        return Optional.of(room.memory().asSlice(headBytes));
    }

    /** Gives the room up if it lies outside the store's file. */
    private boolean keepIfShared(Reservation room) {
        boolean isShared = store.placeOf(room.memory()).isPresent();
        if (!isShared) room.close();
        return isShared;
    }

    /** Completes the result that a child process has written. Returns false if the task has none. */
    boolean sealResult(HostedTask task, Layout result) {
        try (Reservation room = results.isEmpty() ? null : results.remove(task)) {
            if (room == null) return false;
            sealAroundPlace(room, result);
            return true;
        }
    }

    /** Writes all of the value but its segment, which is in the room already. */
    private static void sealAroundPlace(Reservation room, Layout value) {
        if (value.sizeBytes() != room.memory().byteSize()) throw notAsAnnounced();
        value.writeTo(room.memory(), (written, place) -> {
            if (written.address() != place.address() || written.byteSize() != place.byteSize()) throw notAsAnnounced();
        });
        room.seal().close();
    }

    private static IllegalStateException notAsAnnounced() {
        return new IllegalStateException("The value differs from the one that was announced");
    }

    /** Frees the place of a task that has failed. */
    void ended(HostedTask task) {
        Reservation room = results.isEmpty() ? null : results.remove(task);
        if (room != null) room.close();
    }
}
