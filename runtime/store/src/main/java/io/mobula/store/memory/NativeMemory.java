package io.mobula.store.memory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Memory that this process allocates outside the heap. Used by drivers, embedded nodes, and nodes without an arena. */
public final class NativeMemory implements Memory {
    private long capacityBytes;
    private final WarmBlocks warm = new WarmBlocks();
    private final ConcurrentLinkedQueue<NativeBlock> surplus = new ConcurrentLinkedQueue<>();
    private long usedBytes;
    private boolean closed;

    public NativeMemory(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    /** Blocks in use stay, even if they exceed the new capacity. */
    void setCapacity(long bytes) {
        capacityBytes = bytes;
        shrink();
    }

    @Override
    public Optional<Block> take(long sizeBytes) {
        if (sizeBytes > capacityBytes - usedBytes) return Optional.empty();
        var block = new NativeBlock(sizeBytes);
        if (!block.isInHeap())
            block = warm.take(sizeBytes, capacityBytes - usedBytes).orElse(block);
        usedBytes += block.sizeBytes();
        shrink();
        return Optional.of(block);
    }

    @Override
    public boolean isWarm(long sizeBytes) {
        return NativeBlock.isInHeap(sizeBytes) || warm.has(sizeBytes, capacityBytes - usedBytes);
    }

    @Override
    public boolean ready(Block block) {
        ((NativeBlock) block).allocate();
        return true;
    }

    @Override
    public void giveBack(Block block) {
        var own = (NativeBlock) block;
        usedBytes -= own.sizeBytes();
        if (!own.isInHeap()) warm.add(own);
        shrink();
    }

    private void shrink() {
        List<NativeBlock> tooMany = warm.shrinkTo(closed ? 0 : capacityBytes - usedBytes);
        surplus.addAll(tooMany);
    }

    @Override
    public void settle() {
        for (NativeBlock block = surplus.poll(); block != null; block = surplus.poll()) block.drop();
    }

    @Override
    public long capacityBytes() {
        return capacityBytes;
    }

    @Override
    public long usedBytes() {
        return usedBytes;
    }

    @Override
    public long warmBytes() {
        return warm.heldBytes();
    }

    @Override
    public String description() {
        return "process memory";
    }

    @Override
    public Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        shrink();
    }
}
