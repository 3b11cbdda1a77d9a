package io.mobula.store.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The memory of a Java driver. It begins as process memory. Once the program has stored many bytes in large objects, further large
 * objects go into an arena, where executors on this machine read them in place (BULK-6).
 *
 * <p>An arena never shrinks, its free room may be in pieces, and an executor may keep a place until its next garbage
 * collection. So the arena is small, and comes on top of the capacity of the process memory.
 */
public final class DriverMemory implements Memory {
    /** Executors copy a smaller object anyway. */
    static final long MIN_OBJECT_BYTES = 1 << 20;

    /** A program that stores fewer bytes in large objects is spared the cost of opening an arena. */
    static final long OPENS_AFTER_BYTES = 32 << 20;

    /** The arena has at most this part of the other capacity, and of the folder's free space, which nodes need too. */
    private static final int PARTS = 4;

    private final Path folder;
    private final NativeMemory rest;
    private volatile Optional<ArenaMemory> arena = Optional.empty();
    private long largeBytes;

    /** The most bytes that were in the arena at once. */
    private long peakBytes;

    /** @param folder lies in memory (tmpfs) */
    public DriverMemory(Path folder, long capacityBytes) {
        this.folder = folder;
        this.rest = new NativeMemory(capacityBytes);
    }

    @Override
    public Optional<ArenaMemory> arena() {
        return arena;
    }

    @Override
    public Optional<Block> take(long sizeBytes) {
        Optional<Block> shared = sizeBytes < MIN_OBJECT_BYTES ? Optional.empty() : takeShared(sizeBytes);
        peakBytes = Math.max(peakBytes, sharedBytes());
        return shared.isPresent() ? shared : rest.take(sizeBytes);
    }

    private Optional<Block> takeShared(long sizeBytes) {
        if (largeBytes < OPENS_AFTER_BYTES) {
            largeBytes += sizeBytes;
            if (largeBytes >= OPENS_AFTER_BYTES) arena = open();
        }
        return arena.flatMap(shared -> shared.take(sizeBytes));
    }

    private Optional<ArenaMemory> open() {
        // Without this flag, the JVM would print a warning when the arena reserves its pages.
        if (!DriverMemory.class.getModule().isNativeAccessEnabled()) return Optional.empty();
        try {
            long bytes =
                    Math.min(rest.capacityBytes(), Files.getFileStore(folder).getUsableSpace()) / PARTS;
            String owner = "program" + ProcessHandle.current().pid();
            return bytes < MIN_OBJECT_BYTES ? Optional.empty() : Optional.of(ArenaMemory.open(folder, owner, bytes));
        } catch (IOException | ArenaUnavailableException executorsGetCopies) {
            return Optional.empty();
        }
    }

    private long sharedBytes() {
        return arena.map(ArenaMemory::usedBytes).orElse(0L);
    }

    /** Pages that the arena has reserved in advance do not count, so that growth still asks for a garbage collection. */
    @Override
    public boolean isWarm(long sizeBytes) {
        boolean isShared = sizeBytes >= MIN_OBJECT_BYTES
                && arena.filter(shared -> sizeBytes <= shared.capacityBytes() - shared.usedBytes())
                        .isPresent();
        return isShared ? sharedBytes() + sizeBytes <= peakBytes : rest.isWarm(sizeBytes);
    }

    @Override
    public boolean ready(Block block) {
        return partOf(block).ready(block);
    }

    @Override
    public void giveBack(Block block) {
        partOf(block).giveBack(block);
    }

    private Memory partOf(Block block) {
        return block instanceof ArenaMemory.ArenaBlock ? arena.orElseThrow() : rest;
    }

    @Override
    public void settle() {
        rest.settle();
    }

    @Override
    public long capacityBytes() {
        return arena.map(ArenaMemory::capacityBytes).orElse(0L) + rest.capacityBytes();
    }

    @Override
    public long maxObjectBytes() {
        return rest.capacityBytes();
    }

    @Override
    public long usedBytes() {
        return sharedBytes() + rest.usedBytes();
    }

    @Override
    public long warmBytes() {
        return arena.map(ArenaMemory::warmBytes).orElse(0L) + rest.warmBytes();
    }

    @Override
    public String description() {
        return arena.map(shared -> shared.description() + ", then ").orElse("") + rest.description();
    }

    /** Always empty, because process memory takes what the arena refuses. */
    @Override
    public Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    public void close() {
        largeBytes = OPENS_AFTER_BYTES;
        arena.ifPresent(ArenaMemory::close);
        rest.close();
    }
}
