package io.mobula.cluster;

import static io.mobula.cluster.BorrowingProgram.BYTES;
import static io.mobula.cluster.BorrowingProgram.filled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import io.mobula.report.ClusterStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program with a store and the processes of its machine read each other's values in place (BULK-6, BULK-7). */
@Tag("slow")
class LoansProcessIT {
    private static LocalCluster withExecutors;

    @BeforeAll
    static void startCluster() throws Exception {
        withExecutors = LocalCluster.start(1, List.of());
    }

    @AfterAll
    static void stopCluster() throws IOException {
        withExecutors.close();
    }

    private static Mobula connect(LocalCluster cluster) {
        return Providers.get().connectWithStore(cluster.options(), Bytes.mebi(64));
    }

    private static MemorySegment mapAsChild(SharedMemory.Place place, Arena scope) throws IOException {
        try (var file = FileChannel.open(Path.of(place.file()))) {
            return file.map(FileChannel.MapMode.READ_ONLY, place.offset(), BYTES, scope);
        }
    }

    private static boolean isFilled(SharedMemory memory, MemorySegment bytes, int value) throws IOException {
        try (Arena scope = Arena.ofConfined()) {
            MemorySegment ofChild = mapAsChild(memory.placeOf(bytes).orElseThrow(), scope);
            return bytes.mismatch(ofChild) < 0 && bytes.mismatch(filled(BYTES, value)) < 0;
        }
    }

    private static ObjectRef<MemorySegment> next(Mobula mobula, ObjectRef<MemorySegment> input, int value) {
        return mobula.submit(() -> {
            MemorySegment bytes = input.get();
            SharedMemory memory = SharedMemory.current();
            Providers.get().afterResult(() -> memory.release(bytes));
            return filled(BYTES, isFilled(memory, bytes, value) ? value + 1 : 0);
        });
    }

    @Test
    void valuesGoToTasksAndBackWithoutATransfer() throws Exception {
        try (Mobula mobula = connect(withExecutors)) {
            SharedMemory memory = Providers.get().sharedMemory(mobula);
            mobula.submit(() -> {}).get();
            Cluster.Traffic before = mobula.cluster().traffic();
            for (int round = 1; round <= 30; round++) {
                ObjectRef<MemorySegment> input = mobula.put(filled(BYTES, round));
                for (ObjectRef<MemorySegment> result :
                        List.of(next(mobula, input, round), next(mobula, input, round))) {
                    MemorySegment bytes = result.get();
                    result.release();
                    assertTrue(isFilled(memory, bytes, round + 1));
                    memory.release(bytes);
                }
                input.release();
            }
            assertEquals(before, mobula.cluster().traffic());
        }
    }

    @Test
    void aPersistedValueIsCopied(LocalCluster shared) throws Exception {
        try (Mobula mobula = connect(shared)) {
            ObjectRef<MemorySegment> kept = mobula.put(filled(BYTES, 1));
            mobula.persist(kept).get();
            Until.holds(
                    "a node has fetched it",
                    LocalCluster.LIMIT,
                    () -> mobula.cluster().traffic().sentBytes() >= BYTES);
            kept.release();
        }
    }

    private static void killExecutor(Mobula mobula) {
        long pid = mobula.submit(() -> ProcessHandle.current().pid()).get();
        ProcessHandle executor = ProcessHandle.of(pid).orElseThrow();
        executor.destroyForcibly();
        executor.onExit().join();
    }

    @Test
    void aBorrowedResultOutlastsItsExecutor() throws Exception {
        try (Mobula mobula = connect(withExecutors)) {
            SharedMemory memory = Providers.get().sharedMemory(mobula);
            ObjectRef<MemorySegment> result = mobula.submit(() -> filled(BYTES, 3));
            MemorySegment bytes = result.get();
            Path path = Path.of(memory.placeOf(bytes).orElseThrow().file());
            Path arena = Files.readSymbolicLink(path);
            killExecutor(mobula);
            assertTrue(isFilled(memory, bytes, 3));
            memory.release(bytes);
            Until.holds(
                    "the dead executor's arena is closed",
                    LocalCluster.LIMIT,
                    () -> !Files.readString(Path.of("/proc/self/maps")).contains(arena.toString()));
            assertTrue(isFilled(memory, result.get(), 3), "computed again");
        }
    }

    @Test
    void theLoansOfAKilledExecutorEnd() throws Exception {
        try (Mobula mobula = connect(withExecutors)) {
            SharedMemory memory = Providers.get().sharedMemory(mobula);
            ObjectRef<MemorySegment> input = mobula.put(filled(BYTES, 3));
            var reader = mobula.start(() -> List.of(input.get()));
            assertEquals(BYTES, reader.call(kept -> kept.getFirst().byteSize()).get());
            Providers.get().release(input);
            assertTrue(nextOffset(memory) >= BYTES);
            killExecutor(mobula);
            reader.kill();
            Until.holds("the place is free", LocalCluster.LIMIT, () -> nextOffset(memory) == 0);
        }
    }

    private static long nextOffset(SharedMemory memory) {
        MemorySegment place = memory.reserve(BYTES).orElseThrow();
        long offset = memory.placeOf(place).orElseThrow().offset();
        memory.release(place);
        return offset;
    }

    /** This JVM plays a Python program, which keeps its arrays after the end of the driver that it has started. */
    @Test
    void theLoansOfAKilledDriverEndWhenItsParentMapsThemNoMore(LocalCluster shared) throws Exception {
        Until.holds("the store is empty", LocalCluster.LIMIT, () -> usedBytes(shared) == 0);
        var builder = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BorrowingProgram.class.getName(),
                        shared.address())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("MOBULA_DIR", shared.dir().toString());
        Process driver = builder.start();
        try (Arena scope = Arena.ofConfined()) {
            BufferedReader lines = driver.inputReader();
            MemorySegment array =
                    mapAsChild(new SharedMemory.Place(lines.readLine(), Long.parseLong(lines.readLine())), scope);
            driver.destroyForcibly().waitFor();
            Until.holds(
                    "the job has ended",
                    LocalCluster.LIMIT,
                    () -> shared.status("node-2").drivers().isEmpty());
            Thread.sleep(2_500); // the node checks the reader once a second
            try (Mobula next = shared.connect()) {
                assertEquals(
                        BYTES,
                        next.task()
                                .onNode("node-2")
                                .submit(() -> filled(BYTES, 9))
                                .get()
                                .byteSize());
            }
            assertEquals(-1, array.mismatch(filled(BYTES, BorrowingProgram.VALUE)));
            assertTrue(usedBytes(shared) >= BYTES);
        } finally {
            driver.destroyForcibly();
        }
        Until.value("the place is free", LocalCluster.LIMIT, () -> usedBytes(shared), bytes -> bytes == 0);
    }

    private static long usedBytes(LocalCluster cluster) throws IOException {
        return cluster.figures("node-2").map(ClusterStatus.Node::storeUsedBytes).orElseThrow();
    }
}
