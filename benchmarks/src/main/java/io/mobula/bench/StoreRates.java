package io.mobula.bench;

import io.mobula.api.ObjectId;
import io.mobula.api.resource.Bytes;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.store.ObjectStore;
import io.mobula.store.Pin;
import io.mobula.store.StoreSettings;
import io.mobula.store.memory.ArenaMemory;
import io.mobula.store.spill.SpillFiles;
import io.mobula.store.spill.SpillSettings;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Compares the spilling of an object store with writing and reading files directly. With the right to drop the system's file cache, it also measures the disk itself.
 * Arguments: a {@link Selection} and a {@link Timing}.
 */
final class StoreRates {
    private static final Rows CACHE = Rows.of("the file cache");
    private static final Rows DISK = Rows.of("the disk");
    static final List<Benchmark> ROWS = Stream.of(CACHE, DISK)
            .flatMap(rows -> Stream.of(rows.spill, rows.write, rows.readBack, rows.read))
            .toList();

    private record Rows(Benchmark spill, Benchmark write, Benchmark readBack, Benchmark read) {
        static Rows of(String place) {
            return new Rows(
                    Benchmark.gigabytes("store: spill to " + place, "objects of 10 MB, with the copies of their puts"),
                    Benchmark.gigabytes("store: plain files to " + place, "each from its own memory"),
                    Benchmark.gigabytes("store: read from " + place, "those objects, with their checks"),
                    Benchmark.gigabytes("store: plain files from " + place, "each into its own memory"));
        }
    }

    private static final int OBJECT_BYTES = 10_000_000;

    /** Capacity of the arena. */
    private static final long MEMORY_BYTES = 512L << 20;

    /** Number of objects in a trial of spilling. More than half of them do not fit into the arena. */
    private static final int OBJECTS = 120;

    private static final Path DROP_CACHES = Path.of("/proc/sys/vm/drop_caches");

    private final byte[] value = new byte[OBJECT_BYTES];
    private final Path folder;
    private long lastKey;
    private boolean cached = true;
    private boolean isWarm;

    private StoreRates(Path folder) {
        this.folder = folder;
        new Random(7).nextBytes(value);
    }

    public static void main(String[] arguments) throws Exception {
        var rates = new StoreRates(Path.of(System.getenv("MOBULA_DIR")));
        rates.measure(CACHE, Timing.parse(arguments));
        rates.cached = false;
        if (Files.isWritable(DROP_CACHES)
                && Selection.parse(arguments[0]).hasAny(DISK.spill, DISK.write, DISK.readBack, DISK.read))
            rates.measure(DISK, Timing.parse(arguments));
    }

    private CopyKey nextKey() {
        lastKey++;
        return new CopyKey(new RefKey(new ObjectId(lastKey, lastKey), ProcessId.driver(1), lastKey), 0);
    }

    private ObjectStore open() throws Exception {
        var spill = Optional.of(new SpillFiles(SpillSettings.of(List.of(folder), "bench", Bytes.gibi(64))));
        var memory = ArenaMemory.open(
                Path.of("/dev/shm"), "bench-" + ProcessHandle.current().pid(), MEMORY_BYTES);
        return new ObjectStore(
                new StoreSettings(memory, spill, Duration.ofMinutes(5), () -> {}, (_, why) -> System.out.println(why)));
    }

    /** Measures spilling and reading back, and for comparison the same number of files written and read through a channel. */
    private void measure(Rows rows, Timing timing) throws Exception {
        MemorySegment memory = Arena.ofAuto().allocate((long) written() * OBJECT_BYTES);
        for (int trial = -1; trial < timing.repeats(); trial++) {
            isWarm = trial >= 0;
            raw(rows, i -> memory.asSlice(i * (long) OBJECT_BYTES, OBJECT_BYTES));
            try (ObjectStore store = open()) {
                var keys = new ArrayList<CopyKey>();
                for (int i = 0; i < OBJECTS; i++) keys.add(nextKey());
                touchPages(store);
                warmDisk();
                long spilledBefore = store.stats().spill().written();
                long began = System.nanoTime();
                for (CopyKey key : keys) store.put(key, MemorySegment.ofArray(value), "put");
                syncDisk();
                long nanos = System.nanoTime() - began;
                report(rows.spill, store.stats().spill().written() - spilledBefore, nanos);
                dropCache();
                long before = store.stats().spill().readBack();
                nanos = 0;
                for (CopyKey key : keys) {
                    try (Pin pin = store.pin(key).orElseThrow()) {
                        long loaded = store.stats().spill().readBack();
                        began = System.nanoTime();
                        long sink = pin.bytes().byteSize();
                        if (sink != OBJECT_BYTES) throw new IllegalStateException(sink + " bytes");
                        if (store.stats().spill().readBack() > loaded) nanos += System.nanoTime() - began;
                    }
                }
                report(rows.readBack, store.stats().spill().readBack() - before, nanos);
            }
        }
    }

    private void report(Benchmark row, long bytes, long nanos) {
        if (isWarm) row.report(bytes / (double) nanos);
    }

    /** Writes to all pages of the arena before the measurement. The first write to a page is slow, but happens only once in a node's life. */
    private void touchPages(ObjectStore store) throws Exception {
        var keys = new ArrayList<CopyKey>();
        for (long bytes = OBJECT_BYTES; bytes <= MEMORY_BYTES; bytes += OBJECT_BYTES) {
            keys.add(nextKey());
            store.put(keys.getLast(), MemorySegment.ofArray(value), "put");
        }
        for (CopyKey key : keys) store.free(key);
    }

    /**
     * Touches the pages that the file cache will use next. A virtual machine returns unused pages to its host, and getting them back takes several times as long as writing them.
     */
    private void warmDisk() throws IOException {
        Path file = folder.resolve("warm");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int i = 0; i < OBJECTS; i++) {
                ByteBuffer bytes = ByteBuffer.wrap(value);
                while (bytes.hasRemaining()) channel.write(bytes);
            }
        }
        Files.delete(file);
    }

    /** Flushes all written files, if the disk itself is measured. */
    private void syncDisk() throws IOException, InterruptedException {
        if (!cached) new ProcessBuilder("sync").start().waitFor();
    }

    private void dropCache() throws IOException {
        if (!cached) Files.writeString(DROP_CACHES, "1");
    }

    /** Number of objects that do not fit into the arena. */
    private static int written() {
        return OBJECTS - (int) (MEMORY_BYTES / OBJECT_BYTES);
    }

    /** @param memory gives the buffer for each file. A single buffer for all files stays in the CPU's caches, unlike the memory of a store */
    private void raw(Rows rows, IntFunction<MemorySegment> memory) throws Exception {
        var files = new ArrayList<Path>();
        int count = written();
        for (int i = 0; i < count; i++) memory.apply(i).copyFrom(MemorySegment.ofArray(value));
        warmDisk();
        long began = System.nanoTime();
        for (int i = 0; i < count; i++) {
            Path file = folder.resolve("raw-" + i);
            files.add(file);
            try (FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = memory.apply(i).asByteBuffer();
                while (bytes.hasRemaining()) channel.write(bytes);
            }
        }
        syncDisk();
        report(rows.write, (long) count * OBJECT_BYTES, System.nanoTime() - began);
        dropCache();
        began = System.nanoTime();
        for (int i = 0; i < count; i++) {
            try (FileChannel channel = FileChannel.open(files.get(i), StandardOpenOption.READ)) {
                ByteBuffer bytes = memory.apply(i).asByteBuffer();
                while (bytes.hasRemaining() && channel.read(bytes) >= 0) {}
            }
        }
        report(rows.read, (long) count * OBJECT_BYTES, System.nanoTime() - began);
        for (Path file : files) Files.delete(file);
    }
}
