package io.mobula.serve.replica;

import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.serve.core.Vitals;
import io.mobula.serve.spi.ProcessOwner;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Measures the memory of a replica: that of its child process, or else the heap of this JVM. Thread safety: any thread. */
public final class ReplicaMemory {
    /** A measurement may read all processes or collect the garbage, so the pause after it is this many times as long. */
    private static final int PAUSE_FACTOR = 100;

    private static final long MAX_PAUSE_NANOS = 30_000_000_000L;

    private final Supplier<Optional<Vitals.Memory>> gauge;
    private Optional<Vitals.Memory> last = Optional.empty();
    private long dueNanos = System.nanoTime();

    /**
     * Throws {@code IllegalStateException} if the limit cannot hold for the child process.
     *
     * @param user the object of a replica that has loaded its model
     */
    public ReplicaMemory(Object user, Optional<Long> maxBytes) {
        OptionalLong pid = user instanceof ProcessOwner owner ? owner.pid() : OptionalLong.empty();
        gauge = pid.isPresent() ? () -> ofProcess(pid.getAsLong()) : new LiveHeap(maxBytes)::measure;
        update();
        if (pid.isEmpty() || maxBytes.isEmpty()) return;
        long usedBytes = last.orElseThrow(
                        () -> new IllegalStateException("maxMemory needs a node with Linux. Leave it out"))
                .usedBytes();
        if (usedBytes > maxBytes.get())
            throw new IllegalStateException("The replica takes " + (usedBytes >> 20)
                    + " MiB before its first request. Raise maxMemory, which is " + Bytes.of(maxBytes.get()));
    }

    public synchronized Optional<Vitals.Memory> measure() {
        long beganNanos = System.nanoTime();
        if (beganNanos - dueNanos >= 0) {
            update();
            dueNanos = beganNanos + Math.min(PAUSE_FACTOR * (System.nanoTime() - beganNanos), MAX_PAUSE_NANOS);
        }
        return last;
    }

    private void update() {
        long leastBytes = last.map(Vitals.Memory::leastBytes).orElse(Long.MAX_VALUE);
        last = gauge.get()
                .map(now -> new Vitals.Memory(
                        now.usedBytes(), Math.min(leastBytes, now.usedBytes()), now.freeBytes(), now.totalBytes()));
    }

    /** One measurement of a process with its descendants. Empty if the node cannot take it. */
    public static Optional<Vitals.Memory> ofProcess(long pid) {
        return Providers.get()
                .memoryOf(pid)
                .map(use -> new Vitals.Memory(use.usedBytes(), use.usedBytes(), use.freeBytes(), use.totalBytes()));
    }
}
