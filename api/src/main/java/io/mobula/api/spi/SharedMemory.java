package io.mobula.api.spi;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/**
 * Lends places in the file of this process's object store to its child processes. The segment is the pin: a place keeps
 * its bytes as long as its segment is reachable in this JVM, and not released.
 *
 * <p>Thread safety: any thread.
 */
public interface SharedMemory {
    /** Lends nothing. */
    SharedMemory NONE = new SharedMemory() {};

    /** @param file a path that children of this process can open */
    record Place(String file, long offset) {}

    /** An object whose bytes a child process is writing. {@link #close} gives it up, unless it was sealed. */
    interface OpenObject extends AutoCloseable {
        MemorySegment place();

        /** @param value the announced value, with {@link #place} as its segment */
        ObjectRef<?> seal(Object value);

        @Override
        void close();
    }

    /** The store of the task or actor on this thread. {@link #NONE} if there is none, or if its store has no file. */
    static SharedMemory current() {
        return Providers.get().sharedMemory();
    }

    /**
     * Empty unless the bytes lie in the store's file, or in that of another process on this machine. The path is valid as
     * long as the segment's pin, even if that process dies. Later the same path may lead to another file.
     */
    default Optional<Place> placeOf(MemorySegment bytes) {
        return Optional.empty();
    }

    /**
     * Ends the pin of a segment now, and not when it is collected. The segments of one read value share a pin, and nobody
     * may use any of them afterwards. Does nothing for bytes outside the store.
     */
    default void release(MemorySegment bytes) {}

    /** Reserves a place that a child process fills through the file. Waits for room, and is empty if there is none. */
    default Optional<MemorySegment> reserve(long sizeBytes) {
        return Optional.empty();
    }

    /**
     * Begins a {@link Mobula#put} whose bytes a child process writes, which saves a copy. Empty if the store has no file,
     * or has room only outside it.
     *
     * @param emptyValue the value with an empty segment, which must be its last part. It has no refs
     */
    default Optional<OpenObject> reserveObject(Mobula session, Object emptyValue, long sizeBytes) {
        return Optional.empty();
    }

    /**
     * Like {@link #reserve}, but the place lies in the stored result of the task or plain call on this thread, which saves a copy. The
     * segment is no pin and ends with the task, so the body must return it and keep it nowhere.
     *
     * @param body the place is given only if this class is the task's body, and not merely called by it
     * @param emptyResult what the body will return, with an empty segment. That segment must be the value's last part, and
     *     the value has no refs
     */
    default Optional<MemorySegment> reserveResult(Class<?> body, Object emptyResult, long sizeBytes) {
        return Optional.empty();
    }
}
