package io.mobula.store.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An arena for the objects that fit into it, and process memory for the rest of the capacity. */
public final class ProgramMemory implements Memory {
    /** The arena leaves this part of the folder's free space to others, such as Python's own locks and queues. */
    private static final int LEFT_PARTS = 4;

    private static final long MIN_ARENA_BYTES = 1 << 20;

    private final ArenaMemory arena;
    private final NativeMemory rest;
    private final long capacityBytes;

    private ProgramMemory(ArenaMemory arena, long capacityBytes) {
        this.arena = arena;
        this.rest = new NativeMemory(capacityBytes);
        this.capacityBytes = capacityBytes;
    }

    /** Uses only process memory if the folder cannot have an arena. */
    public static Memory open(Path folder, long capacityBytes) {
        try {
            long freeBytes = Files.getFileStore(folder).getUsableSpace();
            long arenaBytes = Math.min(capacityBytes, freeBytes - freeBytes / LEFT_PARTS);
            if (arenaBytes < MIN_ARENA_BYTES) return new NativeMemory(capacityBytes);
            String owner = "program" + ProcessHandle.current().pid();
            return new ProgramMemory(ArenaMemory.open(folder, owner, arenaBytes), capacityBytes);
        } catch (IOException | ArenaUnavailableException childrenGetCopies) {
            return new NativeMemory(capacityBytes);
        }
    }

    @Override
    public Optional<ArenaMemory> arena() {
        return Optional.of(arena);
    }

    @Override
    public Optional<Block> take(long sizeBytes) {
        if (sizeBytes > capacityBytes - usedBytes()) return Optional.empty();
        Optional<Block> shared = arena.take(sizeBytes);
        // The arena never returns a page, so its free pages count too.
        rest.setCapacity(capacityBytes - arena.usedBytes() - arena.warmBytes());
        return shared.isPresent() ? shared : rest.take(sizeBytes);
    }

    /** Always true, because the users of this memory release their objects without a garbage collection. */
    @Override
    public boolean isWarm(long sizeBytes) {
        return true;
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
        return block instanceof ArenaMemory.ArenaBlock ? arena : rest;
    }

    @Override
    public void settle() {
        rest.settle();
    }

    @Override
    public long capacityBytes() {
        return capacityBytes;
    }

    @Override
    public long usedBytes() {
        return arena.usedBytes() + rest.usedBytes();
    }

    @Override
    public long warmBytes() {
        return arena.warmBytes() + rest.warmBytes();
    }

    @Override
    public String description() {
        return arena.description() + ", then " + rest.description();
    }

    @Override
    public Optional<String> refusal() {
        if (arena.capacityBytes() > capacityBytes - MIN_ARENA_BYTES) return arena.refusal();
        return Optional.of("only %d MiB of the store fit into the %s, and an object lies either there or outside"
                .formatted(arena.capacityBytes() >> 20, arena.description()));
    }

    @Override
    public void close() {
        arena.close();
        rest.close();
    }
}
