package io.mobula.store;

import io.mobula.core.id.CopyKey;
import io.mobula.core.store.GrowthRule;
import io.mobula.core.store.SpillPolicy;
import io.mobula.store.memory.Block;
import io.mobula.store.memory.Memory;
import io.mobula.store.spill.SpillFiles;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The objects and the memory of a store, with its counters. All access must synchronize on this object: it is the store's lock. */
final class StoreState {
    final Memory memory;
    final Optional<SpillFiles> spill;
    final Map<CopyKey, StoredObject> objects = new HashMap<>();
    final IdleObjects idle = new IdleObjects();
    final GrowthRule growth = new GrowthRule();
    long evicted;
    long restored;
    long lost;
    long freedBytes;
    boolean closed;

    StoreState(StoreSettings settings) {
        memory = settings.memory();
        spill = settings.spill();
    }

    Optional<StoredObject> sealed(CopyKey key) {
        return Optional.ofNullable(objects.get(key)).filter(object -> object.state == StoredObject.State.SEALED);
    }

    /** True if the store should wait for a garbage collection before it gets new memory from the system for this object. */
    boolean waitsForCollection(long sizeBytes) {
        return !memory.isWarm(sizeBytes) && growth.waitsForCollection(sizeBytes, memory.usedBytes(), heapInUse());
    }

    private static long heapInUse() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Takes memory for an object. If there is too little, drops copies and objects that are also on disk. Empty if that is not enough. */
    Optional<Block> take(long sizeBytes) {
        boolean grows = !memory.isWarm(sizeBytes);
        Optional<Block> block = memory.take(sizeBytes);
        if (grows && block.isPresent()) growth.grown(sizeBytes);
        for (var evictable = idle.nextEvictable();
                block.isEmpty() && evictable.isPresent();
                evictable = idle.nextEvictable()) {
            dropFromMemory(evictable.get());
            block = memory.take(sizeBytes);
        }
        return block;
    }

    private void dropFromMemory(StoredObject object) {
        if (object.file.isPresent()) {
            idle.remove(object);
            object.block.ifPresent(memory::giveBack);
            object.block = Optional.empty();
        } else {
            forget(object);
            release(object);
            evicted++;
        }
    }

    void pin(StoredObject object) {
        if (object.pins++ == 0) idle.remove(object);
    }

    void unpin(StoredObject object) {
        if (--object.pins > 0) return;
        if (object.state == StoredObject.State.FREED) release(object);
        else if (object.block.isPresent()) idle.add(object);
    }

    /** Changes whether the object may be evicted. */
    void changeKind(StoredObject object, CopyKind kind) {
        pin(object);
        object.kind = kind;
        unpin(object);
    }

    /** Removes the object from the store, so that nobody finds it any more. Does nothing if it was already removed: a writer may give up an object that was freed before. */
    void forget(StoredObject object) {
        if (object.state == StoredObject.State.FREED) return;
        object.become(StoredObject.State.FREED);
        objects.remove(object.key, object);
        idle.remove(object);
    }

    /** Frees the object's memory and its file. */
    void release(StoredObject object) {
        object.block.ifPresent(memory::giveBack);
        object.block = Optional.empty();
        object.file.ifPresent(file -> spill.orElseThrow().release(file));
        object.file = Optional.empty();
    }

    /** Number of bytes that must be freed in memory; 0 if none. */
    long wantedBytes(long waitingBytes) {
        if (spill.isEmpty()) return waitingBytes;
        var fill = new SpillPolicy.Fill(memory.capacityBytes(), memory.usedBytes(), idle.evictableBytes());
        return SpillPolicy.wantedBytes(fill, waitingBytes);
    }
}
