package io.mobula.store;

import io.mobula.api.spi.SharedMemory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps an object's bytes readable until it is closed (STORE-1), in memory or on disk. Closing it again does nothing.
 *
 * <p>Failure: if the bytes cannot be read from disk, an {@link io.mobula.api.error.ObjectLostException} names the file.
 */
public final class Pin implements AutoCloseable {
    /** The pins of lasting segments, by the scope that a segment shares with its slices. */
    private static final Map<MemorySegment.Scope, Pin> LASTING = Collections.synchronizedMap(new WeakHashMap<>());

    private final ObjectStore store;
    private final StoredObject object;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Optional<MemorySegment> memory;

    Pin(ObjectStore store, StoredObject object, Optional<MemorySegment> memory) {
        this.store = store;
        this.object = object;
        this.memory = memory;
    }

    public long sizeBytes() {
        return object.sizeBytes;
    }

    /** The object's bytes, read-only. Do not use the segment, or slices or buffers of it, after {@link #close}. If the bytes are on disk, this reads them, into the store's memory if there is room. */
    public MemorySegment bytes() {
        requireOpen();
        Optional<MemorySegment> here = memory;
        if (here.isPresent()) return here.get();
        MemorySegment read = store.load(object);
        memory = Optional.of(read);
        return read;
    }

    /** Like {@link #bytes}, but the segment stays valid after {@link #close}. It has a pin of its own, which ends with {@link #release}, or when the segment and all slices and buffers of it are garbage-collected. */
    @SuppressWarnings("restricted")
    public MemorySegment lasting() {
        MemorySegment bytes = bytes();
        if (!bytes.isNative())
            return bytes; // bytes of a small object in an array outside the store, which nobody changes
        Pin own = another();
        MemorySegment lasting = bytes.reinterpret(Arena.ofAuto(), _ -> own.close());
        LASTING.put(lasting.scope(), own);
        return lasting.asReadOnly();
    }

    /** Ends the pin of a segment from {@link #lasting}, given any slice of it. Does nothing for other segments. */
    public static void release(MemorySegment bytes) {
        Pin own = LASTING.remove(bytes.scope());
        if (own != null) own.close();
    }

    /** A copy of the bytes. */
    public byte[] toArray() {
        requireOpen();
        MemorySegment bytes = memory.orElseGet(() -> store.load(object));
        if (bytes.isNative()) memory = Optional.of(bytes); // an array outside the store is not kept
        return bytes.toArray(ValueLayout.JAVA_BYTE);
    }

    /** A part of the bytes; empty if they are not in memory. */
    Optional<ByteBuffer> inMemory(long offset, int length) {
        requireOpen();
        return memory.map(bytes -> bytes.asSlice(offset, length).asByteBuffer());
    }

    /** Reads a part of the bytes from disk until the buffer is full. */
    void fromDisk(long offset, ByteBuffer into) {
        requireOpen();
        store.readFromDisk(object, offset, into);
    }

    /** The offset of the bytes in the store's arena; empty if they lie elsewhere. */
    Optional<Long> arenaOffset() {
        return memory.flatMap(store::placeOf).map(SharedMemory.Place::offset);
    }

    StoredObject object() {
        return object;
    }

    /** The file with the object's bytes; empty if they are only in memory. */
    Optional<Path> file() {
        return store.fileOf(object);
    }

    /** True if the store may drop the object when memory is short and no pin is open. */
    boolean isEvictable() {
        return store.isCopy(object);
    }

    /** Another pin on the same object, which must be closed separately. */
    Pin another() {
        requireOpen();
        return store.repin(object, memory);
    }

    private void requireOpen() {
        if (closed.get()) throw new IllegalStateException("the pin on " + object.key + " is closed");
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) store.unpin(object);
    }
}
