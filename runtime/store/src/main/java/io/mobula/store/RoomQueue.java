package io.mobula.store;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.store.memory.Block;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Queue of writers that wait for memory in the store, in the order of their requests. No request overtakes another, so large objects get their turn. Guarded by the lock on {@link StoreState}. */
final class RoomQueue {
    private final ObjectStore store;
    private final StoreState state;
    private final Duration wait;
    /** Current use of the store, for error messages. */
    private final Supplier<StoreFullMessages.Usage> usage;

    private final ArrayDeque<RoomRequest> waiting = new ArrayDeque<>();

    RoomQueue(ObjectStore store, StoreState state, Duration wait, Supplier<StoreFullMessages.Usage> usage) {
        this.store = store;
        this.state = state;
        this.wait = wait;
        this.usage = usage;
    }

    /** Requests memory for an object. The future completes at once if there is room. */
    CompletableFuture<Reservation> request(StoredObject object) {
        var wanted = new RoomRequest(object, object.sinceNanos + wait.toNanos());
        boolean taken;
        synchronized (state) {
            long capacity = state.memory.maxObjectBytes();
            if (state.closed) throw closed();
            StoredObject before = state.objects.get(object.key);
            if (before != null && before.state != StoredObject.State.LOST)
                throw new IllegalStateException("object " + object.key + " is already in the store");
            if (object.sizeBytes > capacity) throw StoreFullMessages.larger(object, capacity);
            taken = waiting.isEmpty() && take(object);
            if (!taken) {
                if (wait.isZero()) throw StoreFullMessages.of(object, usage.get(), wait);
                waiting.add(wanted);
            }
            if (before != null) state.forget(before); // it was lost here and is fetched again
            state.objects.put(object.key, object);
        }
        state.memory.settle();
        if (taken) give(wanted);
        return wanted.room;
    }

    private boolean take(StoredObject object) {
        if (!wait.isZero() && state.waitsForCollection(object.sizeBytes)) return false;
        object.block = state.take(object.sizeBytes);
        return object.block.isPresent();
    }

    /** Gives memory to the waiting requests, in order, as far as there is room. */
    void serve() {
        var served = new ArrayList<RoomRequest>();
        synchronized (state) {
            for (RoomRequest first = waiting.peek(); first != null; first = waiting.peek()) {
                if (first.room.isDone()) state.forget(first.object); // cancelled
                else if (take(first.object)) served.add(first);
                else break;
                waiting.remove();
            }
        }
        state.memory.settle();
        served.forEach(this::give);
    }

    /** Gets the memory of the object's block from the system and completes the request. If the system has no memory now, the request waits again. */
    private void give(RoomRequest wanted) {
        StoredObject object = wanted.object;
        Block block = object.block.orElseThrow();
        try {
            if (state.memory.ready(block)) {
                MemorySegment memory = block.memory().asSlice(0, object.sizeBytes);
                var room = new Reservation(store, object, memory);
                if (!wanted.room.complete(room)) room.close();
                return;
            }
        } catch (OutOfMemoryError refused) {
            store.abandon(object);
            wanted.room.completeExceptionally(StoreFullMessages.bySystem(object, refused));
            return;
        }
        boolean waits;
        synchronized (state) {
            state.memory.giveBack(block);
            object.block = Optional.empty();
            waits = !wait.isZero() && !state.closed;
            if (waits) waiting.addFirst(wanted);
        }
        if (!waits) refuse(wanted);
    }

    /** Fails the requests that have waited too long. */
    void expire(long nowNanos) {
        var expired = new ArrayList<RoomRequest>();
        synchronized (state) {
            while (!waiting.isEmpty() && nowNanos - waiting.element().deadlineNanos >= 0) expired.add(waiting.remove());
        }
        expired.forEach(this::refuse);
    }

    private void refuse(RoomRequest wanted) {
        ObjectStoreFullException full;
        synchronized (state) {
            state.forget(wanted.object);
            full = StoreFullMessages.of(wanted.object, usage.get(), wait);
        }
        wanted.room.completeExceptionally(full);
    }

    int size() {
        return waiting.size();
    }

    /** Size of the first request; 0 if none waits. */
    long firstBytes() {
        return waiting.isEmpty() ? 0 : Math.max(1, waiting.element().object.sizeBytes);
    }

    /** Fails all waiting requests. */
    void close() {
        List<RoomRequest> refused;
        synchronized (state) {
            refused = List.copyOf(waiting);
            waiting.clear();
        }
        for (RoomRequest room : refused) room.room.completeExceptionally(closed());
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("the object store is closed");
    }
}
