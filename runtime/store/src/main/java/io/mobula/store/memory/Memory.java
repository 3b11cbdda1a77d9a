package io.mobula.store.memory;

import java.util.Optional;

/**
 * The memory of a store, which never uses more than its capacity.
 *
 * <p>Thread safety: call {@link #take}, {@link #giveBack} and the methods that return figures with the store's lock; call {@link #ready} and {@link #settle} without it, because the system may be
 * slow.
 */
public interface Memory {
    /** Takes a block of the capacity; empty if there is no free piece of this size. */
    Optional<Block> take(long sizeBytes);

    /** True if {@link #take} finds room without new memory from the system. */
    boolean isWarm(long sizeBytes);

    /**
     * Gets the block's memory from the system, unless the process already has it.
     *
     * @return false if the system has no memory now. The caller must give the block back; similar blocks are not given out for a while
     * @throws OutOfMemoryError if a later attempt would not help either
     */
    boolean ready(Block block);

    /** Returns a block, for reuse. */
    void giveBack(Block block);

    /** Returns surplus memory to the system. Call it after blocks were taken or given back. */
    void settle();

    long capacityBytes();

    /** The size above which an object never fits. */
    default long maxObjectBytes() {
        return capacityBytes();
    }

    long usedBytes();

    /** Free memory that the process has already got from the system. */
    long warmBytes();

    /** The part that other processes can map. Needs no lock. */
    default Optional<ArenaMemory> arena() {
        return Optional.empty();
    }

    /** Kind and place of the memory, for reports. */
    String description();

    /** The reason why the system refuses more memory; empty if it does not. */
    Optional<String> refusal();

    /** Returns all free memory to the system, and the rest when its blocks are given back. */
    void close();
}
