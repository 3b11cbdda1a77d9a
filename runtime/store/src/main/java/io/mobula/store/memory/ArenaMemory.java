package io.mobula.store.memory;

import io.mobula.api.spi.SharedMemory;
import io.mobula.core.store.Extent;
import io.mobula.core.store.Extents;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.Optional;

/** Memory in an {@link ArenaFile}, which is mapped once and divided into blocks. */
public final class ArenaMemory implements Memory {
    /** Pause after the system has refused memory. */
    private static final long REFUSED_NANOS = 1_000_000_000L;

    /** The place of an object in the arena. */
    public record ArenaBlock(Extent extent, MemorySegment memory) implements Block {
        @Override
        public long sizeBytes() {
            return extent.length();
        }
    }

    private final ArenaFile file;
    private final Path folder;
    private final Extents extents;
    private volatile boolean refused;
    private long refusedNanos;
    private boolean closed;

    private ArenaMemory(ArenaFile file, Path folder, long capacityBytes) {
        this.file = file;
        this.folder = folder;
        this.extents = new Extents(capacityBytes);
    }

    /**
     * Creates an arena in a folder that lies in memory (tmpfs).
     *
     * @param owner see {@link ArenaFile#create}
     */
    public static ArenaMemory open(Path folder, String owner, long capacityBytes) throws ArenaUnavailableException {
        long whole = Math.max(1, capacityBytes / Extents.UNIT_BYTES) * Extents.UNIT_BYTES;
        return new ArenaMemory(ArenaFile.create(folder, owner, whole), folder, whole);
    }

    @Override
    public Optional<Block> take(long sizeBytes) {
        if (refused) lower();
        return extents.take(sizeBytes)
                .map(extent -> new ArenaBlock(extent, file.map().asSlice(extent.offset(), extent.length())));
    }

    @Override
    public Optional<ArenaMemory> arena() {
        return Optional.of(this);
    }

    /** Empty unless the bytes lie in this arena. Needs no lock. */
    public Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return file.address().placeOf(bytes, file.map());
    }

    public ArenaAddress address() {
        return file.address();
    }

    /** Always true, because the arena reserves its pages in advance. */
    @Override
    public boolean isWarm(long sizeBytes) {
        return true;
    }

    /** After the system has refused memory, limits the arena to the reserved pages. Removes the limit after a second, to try again. */
    private void lower() {
        long now = System.nanoTime();
        if (!extents.isLowered()) {
            refusedNanos = now;
            extents.ceiling(file.backedBytes());
        } else if (now - refusedNanos > REFUSED_NANOS) {
            refused = false;
            extents.ceiling(extents.capacityBytes());
        }
    }

    @Override
    public boolean ready(Block block) {
        long end = ((ArenaBlock) block).extent.end();
        if (!file.back(end)) {
            refused = true;
            return false;
        }
        file.growAhead(end);
        return true;
    }

    @Override
    public void giveBack(Block block) {
        extents.free(((ArenaBlock) block).extent);
        if (closed) closeUnused();
    }

    @Override
    public void settle() {
        // Free pages stay reserved for reuse; a mapped file must not become smaller.
    }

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
        return Math.max(0, file.backedBytes() - extents.takenBytes());
    }

    @Override
    public String description() {
        return "arena in " + folder;
    }

    @Override
    public Optional<String> refusal() {
        return refused ? Optional.of(folder + " is full; other programs use a part of it too") : Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        closeUnused();
    }

    private void closeUnused() {
        if (extents.takenBytes() == 0) file.close();
    }
}
