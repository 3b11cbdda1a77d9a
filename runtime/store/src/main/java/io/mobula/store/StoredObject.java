package io.mobula.store;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.id.CopyKey;
import io.mobula.store.memory.Block;
import io.mobula.store.spill.SpillRecord;
import java.lang.foreign.MemorySegment;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** One object in the store. Fields are guarded by the store's lock. */
final class StoredObject {
    enum State {
        /** It is being written or waits for room. It has no pins. */
        RESERVED,
        /** It is complete and can be read. */
        SEALED,
        /** Its file on disk cannot be read. The entry stays until the object is freed, so that readers learn the reason. */
        LOST,
        /** It was removed from the store. Its memory and its file stay until the last pin is closed or its writer is done. */
        FREED
    }

    static final Transitions<State> MOVES = new Transitions<>(
            "An object in a store",
            State.RESERVED,
            Map.of(
                    State.RESERVED, EnumSet.of(State.SEALED, State.FREED),
                    State.SEALED, EnumSet.of(State.LOST, State.FREED),
                    State.LOST, EnumSet.of(State.FREED)));

    final CopyKey key;
    final long sizeBytes;
    final String maker;
    final long sinceNanos;

    State state = State.RESERVED;
    CopyKind kind;

    /** The object's memory. If {@link #file} is present too, the memory can be freed at once. If both are empty, the object waits for room or is LOST. */
    Optional<Block> block = Optional.empty();

    Optional<SpillRecord> file = Optional.empty();

    /** Number of open pins: of readers in this and other processes, and of a running write to disk. */
    int pins;

    /** The number of pins that {@link Lender} has for other processes. Needs no lock. */
    final AtomicInteger loans = new AtomicInteger();

    /** Gives borrowed bytes back. Present only for an object in another process's arena, which the store does not list. */
    Optional<Runnable> afterLastPin = Optional.empty();

    boolean spilling;

    /** True while the object is being read back into memory. */
    boolean restoring;

    String loss = "";

    StoredObject(NewObject made, long nowNanos) {
        key = made.key();
        kind = made.kind();
        sizeBytes = made.sizeBytes();
        maker = made.maker();
        sinceNanos = nowNanos;
    }

    Optional<MemorySegment> memory() {
        return block.map(held -> held.memory().asSlice(0, sizeBytes));
    }

    /** True if the object's memory can be freed without losing its bytes. */
    boolean isEvictable() {
        return kind == CopyKind.COPY || file.isPresent();
    }

    void become(State next) {
        state = MOVES.step(state, next, this);
    }
}
