package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Outcome;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.report.ClusterMemory;
import io.mobula.services.MemoryService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose stores are too small for the results of their tasks. */
@Tag("slow")
class SpillClusterIT {
    /** The factor for all sizes. Large sizes run the same code, but take minutes. */
    private static final int SCALE = Boolean.getBoolean("tests.long") ? 5 : 1;

    private static final int OBJECTS = 60 * SCALE;
    private static final int BYTES = 10_000_000;

    @TempDir
    Path place;

    private LoneNode node;

    private Mobula start(String... store) throws IOException {
        node = LoneNode.start(place, store);
        return Mobula.connect(node.options());
    }

    @AfterEach
    void stopNode() throws IOException {
        node.close();
        assertEquals(List.of(), spilled());
    }

    private List<Path> spilled() throws IOException {
        try (Stream<Path> all = Files.walk(place)) {
            return all.filter(file -> file.getFileName().toString().startsWith("spill-"))
                    .toList();
        }
    }

    private ClusterMemory.Node memory() {
        return new MemoryService().memory(node.target(), 5).nodes().getFirst();
    }

    static byte[] value(int seed) {
        byte[] bytes = new byte[BYTES];
        ByteBuffer longs = ByteBuffer.wrap(bytes);
        for (long next = seed; longs.remaining() >= Long.BYTES; next++) longs.putLong(next * 0x9e3779b97f4a7c15L);
        return bytes;
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void resultsOfSixTimesTheStoreSizeAreReadBack() throws Exception {
        try (Mobula mobula = start("store.memory=" + 100 * SCALE + " MiB", "store.wait=60 s")) {
            var make = mobula.task().name("make");
            List<ObjectRef<byte[]>> all = new ArrayList<>();
            for (int i = 0; i < OBJECTS; i++) {
                int seed = i;
                all.add(make.submit(() -> value(seed)));
            }
            for (int i = 0; i < OBJECTS; i++)
                assertArrayEquals(value(i), all.get(i).get(), "result " + i);

            ClusterMemory.Node memory = memory();
            assertTrue(memory.usedBytes() <= memory.capacityBytes(), memory.toString());
            assertEquals(OBJECTS, memory.primaries().objects());
            assertTrue(memory.fileBytes() > 400_000_000L * SCALE, memory.toString());
            assertEquals("make", memory.top().getFirst().maker());
            assertEquals(memory.files(), spilled().size());

            ObjectRef<byte[]> first = all.getFirst();
            long sum = mobula.submit(() -> (long) first.get()[5]).get();
            assertEquals(value(0)[5], sum, "an argument from disk");
        }
    }

    @Test
    void aResultWithoutRoomFailsItsTaskButNotTheNode() throws Exception {
        try (Mobula mobula = start("store.memory=16 MiB", "store.wait=500 ms", "store.spill.capacity=24 MiB")) {
            ObjectRef<byte[]> left = mobula.put(new byte[6 << 20]);
            ObjectRef<byte[]> right = mobula.put(new byte[6 << 20]);
            var together = assertThrows(
                    PlacementException.class,
                    () -> mobula.submit(() -> left.get().length + right.get().length)
                            .get());
            assertEquals(ErrorCode.ARGUMENTS_TOO_LARGE, together.code(), together.getMessage());

            full("larger than the whole object store", mobula.submit(() -> new byte[20 << 20]));

            List<ObjectRef<byte[]>> kept = new ArrayList<>();
            for (int i = 0; i < 12; i++) kept.add(mobula.submit(() -> new byte[4 << 20]));
            mobula.await(kept, kept.size(), Duration.ofSeconds(60));
            List<ObjectRef<byte[]>> refused = kept.stream()
                    .filter(ref -> ref.state() == Future.State.FAILED)
                    .toList();
            assertTrue(refused.size() >= 2 && refused.size() <= 6, refused.size() + " of 12 found no room, of 40 MiB");
            full("raise mobula.store.", refused.getFirst());

            kept.forEach(ObjectRef::release);
            ContractBase.until("there is room again", () -> {
                ObjectRef<byte[]> next = mobula.submit(() -> new byte[4 << 20]);
                return next.outcome() instanceof Outcome.Success<byte[]>;
            });
        }
    }

    /** Asserts that the task failed because the store had no room for its result. */
    private static void full(String why, ObjectRef<byte[]> ref) {
        var failure = assertThrows(TaskFailedException.class, ref::get);
        var full = failure.cause(ObjectStoreFullException.class).orElseThrow();
        assertEquals(ErrorCode.OBJECT_STORE_FULL, full.code());
        assertTrue(full.getMessage().contains(why), full.getMessage());
    }
}
