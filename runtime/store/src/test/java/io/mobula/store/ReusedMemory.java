package io.mobula.store;

import io.mobula.core.store.Extent;
import io.mobula.core.store.Extents;
import io.mobula.store.memory.Block;
import io.mobula.store.memory.Memory;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/** An arena in the heap. It allocates blocks like the arena that processes share, and reuses freed ones at once. */
final class ReusedMemory implements Memory {
    private record Place(Extent extent, MemorySegment memory) implements Block {
        @Override
        public long sizeBytes() {
            return extent.length();
        }
    }

    private final Extents extents;
    private final MemorySegment bytes;

    ReusedMemory(long capacityBytes) {
        extents = new Extents(capacityBytes);
        bytes = MemorySegment.ofArray(new byte[(int) capacityBytes]);
    }

    @Override
    public Optional<Block> take(long sizeBytes) {
        return extents.take(sizeBytes)
                .map(extent -> new Place(extent, bytes.asSlice(extent.offset(), extent.length())));
    }

    @Override
    public boolean isWarm(long sizeBytes) {
        return true;
    }

    @Override
    public boolean ready(Block block) {
        return true;
    }

    @Override
    public void giveBack(Block block) {
        extents.free(((Place) block).extent());
    }

    @Override
    public void settle() {}

    @Override
    public long capacityBytes() {
        return extents.capacityBytes();
    }

    @Override
    public long usedBytes() {
        return extents.takenBytes();
    }

    @Override
    public long warmBytes() {
        return extents.capacityBytes() - extents.takenBytes();
    }

    @Override
    public String description() {
        return "heap";
    }

    @Override
    public Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
