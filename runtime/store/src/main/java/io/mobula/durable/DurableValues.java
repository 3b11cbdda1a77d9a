package io.mobula.durable;

import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import java.lang.foreign.MemorySegment;

/**
 * Saves values on the disks of the cluster's nodes and loads them again. A saved value outlives the process that made it.
 *
 * <p>A saved value is kept for an hour ({@code durable.unclaimed}) after its last claim, and for as long as an entry of the control log names it.
 *
 * <p>Thread safety: any thread; every method blocks.
 *
 * <p>Cost: a save reads the bytes twice, once for their hash and once to send them. Bytes that the cluster already has are not sent.
 */
public interface DurableValues {
    /**
     * Saves the bytes and returns the value's name. Returns when the value is on the disks of two nodes, or of the only node.
     *
     * @throws io.mobula.api.error.ObjectStoreFullException {@code DURABLE_STORE_FULL} if no node has room for the value
     */
    DurableValue save(Blob bytes);

    /**
     * Keeps the value for another hour, because an entry that names it will be logged soon.
     *
     * @throws io.mobula.api.error.ObjectLostException if no node has it
     */
    void claim(DurableValue value);

    /**
     * Allows the value to be deleted as soon as no entry names it, and not only an hour after its last claim. This ends the claims of all processes, so use it only for bytes that nobody else saves.
     */
    default void unclaim(DurableValue value) {}

    /**
     * The value's bytes, read-only. If this machine has no copy, one is fetched first. The bytes stay readable until the segment is garbage-collected.
     *
     * @throws io.mobula.api.error.ObjectLostException if no node has an undamaged copy
     */
    MemorySegment load(DurableValue value);

    /** Whether the names are valid only within one encrypted value, so that no other value may refer to them. */
    default boolean isOfOneValue() {
        return false;
    }
}
