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

/**
 * Compares a node's object store with the limits of the hardware: puts and gets with a copy in the heap, and spilling with writing and reading files directly.
 *
 * <p>{@code java … io.mobula.bench.StoreRates [FOLDER]} spills to this folder. With the right to drop the system's file cache, it also measures the disk itself. {@code -Dmobula.trials=N} sets the number of trials, which should be odd.
 */
public final class StoreRates {
    private static final int OBJECT_BYTES = 10_000_000;
    private static final int TRIALS = Integer.getInteger("mobula.trials", 5);

    /** Capacity of the arena. */
    private static final long MEMORY_BYTES = 512L << 20;

    /** Number of objects in a trial of spilling. More than half of them do not fit into the arena. */
    private static final int OBJECTS = 120;

    private static final int ROUNDS = 40;
    private static final double GB = 1e9;

    private static final Path DROP_CACHES = Path.of("/proc/sys/vm/drop_caches");

    private final byte[] value = new byte[OBJECT_BYTES];
    private final byte[] target = new byte[OBJECT_BYTES];
    private final Path folder;
    private long lastKey;
    private boolean cached = true;

    private StoreRates(Path folder) {
        this.folder = folder;
        new Random(7).nextBytes(value);
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = arguments.length > 0 ? Path.of(arguments[0]) : Files.createTempDirectory("mobula-store-rates");
        var rates = new StoreRates(folder);
        System.out.println("GB/s of objects of 10 MB, minimum / median / maximum of " + TRIALS);
        rates.arena();
        System.out.println("Files in the system's cache");
        rates.disk();
        if (Files.isWritable(DROP_CACHES)) {
            rates.cached = false;
            System.out.println("Files on the disk: written until all is there, read after the cache was dropped");
            rates.disk();
        }
    }

    private CopyKey key(long number) {
        return new CopyKey(new RefKey(new ObjectId(number, number), ProcessId.driver(1), number), 0);
    }

    private CopyKey nextKey() {
        return key(++lastKey);
    }

    private ObjectStore open(Optional<SpillFiles> spill) throws Exception {
        var memory = ArenaMemory.open(
                Path.of("/dev/shm"), "bench-" + ProcessHandle.current().pid(), MEMORY_BYTES);
        return new ObjectStore(
                new StoreSettings(memory, spill, Duration.ofMinutes(5), () -> {}, (_, why) -> System.out.println(why)));
    }

    /** Measures puts into memory that was used before, and gets into one array. */
    private void arena() throws Exception {
        var puts = new Trials();
        var copies = new Trials();
        var gets = new Trials();
        try (ObjectStore store = open(Optional.empty())) {
            for (int trial = -2; trial < TRIALS; trial++) { // the first two warm up
                copies.measure(trial, (long) ROUNDS * OBJECT_BYTES, () -> {
                    for (int i = 0; i < ROUNDS; i++) System.arraycopy(value, 0, target, 0, OBJECT_BYTES);
                });
                puts.measure(trial, (long) ROUNDS * OBJECT_BYTES, () -> {
                    for (int i = 0; i < ROUNDS; i++) {
                        CopyKey key = nextKey();
                        store.put(key, MemorySegment.ofArray(value), "put");
                        store.free(key);
                    }
                });
                CopyKey key = nextKey();
                store.put(key, MemorySegment.ofArray(value), "put");
                gets.measure(trial, (long) ROUNDS * OBJECT_BYTES, () -> {
                    for (int i = 0; i < ROUNDS; i++) {
                        try (Pin pin = store.pin(key).orElseThrow()) {
                            MemorySegment.ofArray(target).copyFrom(pin.bytes());
                        }
                    }
                });
                store.free(key);
            }
        }
        copies.print("copy in the heap", copies);
        puts.print("put, warm pages", copies);
        gets.print("get into an array", copies);
    }

    /** Measures spilling and reading back, and for comparison the same number of files written and read through a channel. */
    private void disk() throws Exception {
        var rawWrites = new Trials();
        var rawReads = new Trials();
        var farWrites = new Trials();
        var farReads = new Trials();
        var spills = new Trials();
        var reads = new Trials();
        MemorySegment one = Arena.ofAuto().allocate(OBJECT_BYTES);
        MemorySegment many = Arena.ofAuto().allocate((long) written() * OBJECT_BYTES);
        for (int trial = -1; trial < TRIALS; trial++) {
            raw(trial, _ -> one, rawWrites, rawReads);
            raw(trial, i -> many.asSlice(i * (long) OBJECT_BYTES, OBJECT_BYTES), farWrites, farReads);
            var settings = SpillSettings.of(List.of(folder), "bench", Bytes.gibi(64));
            try (ObjectStore store = open(Optional.of(new SpillFiles(settings)))) {
                var keys = new ArrayList<CopyKey>();
                for (int i = 0; i < OBJECTS; i++) keys.add(nextKey());
                touchPages(store);
                warmDisk();
                long spilledBefore = store.stats().spill().written();
                long began = System.nanoTime();
                for (CopyKey key : keys) store.put(key, MemorySegment.ofArray(value), "put");
                syncDisk();
                long nanos = System.nanoTime() - began;
                spills.add(trial, store.stats().spill().written() - spilledBefore, nanos);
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
                reads.add(trial, store.stats().spill().readBack() - before, nanos);
            }
        }
        rawWrites.print("files written, from one buffer", rawWrites);
        farWrites.print("files written, each from its own memory", rawWrites);
        spills.print("spilled, the puts' own copies included", farWrites);
        rawReads.print("files read, into one buffer", rawReads);
        farReads.print("files read, each into its own memory", rawReads);
        reads.print("read back and checked", farReads);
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
    private void raw(int trial, IntFunction<MemorySegment> memory, Trials writes, Trials reads) throws Exception {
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
        writes.add(trial, (long) count * OBJECT_BYTES, System.nanoTime() - began);
        dropCache();
        began = System.nanoTime();
        for (int i = 0; i < count; i++) {
            try (FileChannel channel = FileChannel.open(files.get(i), StandardOpenOption.READ)) {
                ByteBuffer bytes = memory.apply(i).asByteBuffer();
                while (bytes.hasRemaining() && channel.read(bytes) >= 0) {}
            }
        }
        reads.add(trial, (long) count * OBJECT_BYTES, System.nanoTime() - began);
        for (Path file : files) Files.delete(file);
    }

    /** The rates of one operation in all trials. */
    private static final class Trials {
        private final List<Double> rates = new ArrayList<>();

        void measure(int trial, long bytes, Runnable work) {
            long began = System.nanoTime();
            work.run();
            add(trial, bytes, System.nanoTime() - began);
        }

        void add(int trial, long bytes, long nanos) {
            if (trial >= 0) rates.add(bytes / (nanos / 1e9) / GB);
        }

        private double median() {
            return Results.Spread.of(rates).median();
        }

        void print(String name, Trials limit) {
            List<Double> sorted = rates.stream().sorted().toList();
            System.out.printf(
                    "%-42s %6.2f / %6.2f / %6.2f   %.2f of its limit%n",
                    name, sorted.getFirst(), median(), sorted.getLast(), median() / limit.median());
        }
    }
}
