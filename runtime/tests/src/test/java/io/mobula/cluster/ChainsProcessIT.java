package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes and executors pass a large value on while they receive it (BULK-8). */
@Tag("slow")
class ChainsProcessIT {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4");
    private static final int NUMBERS = 6_000_000;

    @Test
    @Timeout(600)
    void allReadersGetTheValueAlthoughOneOfThemIsKilled() throws Exception {
        try (var cluster = LocalCluster.start(NODES.size() + 1, List.of("store.memory=512 MiB"));
                Mobula mobula = cluster.connect()) {
            // An executor owns the value. Readers on this machine would borrow it from a driver.
            for (String victim : NODES)
                mobula.task()
                        .onNode("node-5")
                        .maxRetries(0)
                        .submit(() -> broadcastAndKill(victim))
                        .get();
        }
    }

    private static void broadcastAndKill(String victim) {
        Mobula mobula = Mobula.current();
        List<Long> pids = mobula.getAll(NODES.stream()
                .map(node -> mobula.task()
                        .onNode(node)
                        .<Long>submit(() -> ProcessHandle.current().pid()))
                .toList());
        long[] numbers =
                new SplittableRandom(NODES.indexOf(victim)).longs(NUMBERS).toArray();
        ObjectRef<long[]> value = mobula.put(numbers);
        long sentBytes = mobula.cluster().traffic().sentBytes();

        List<ObjectRef<Integer>> hashes = NODES.stream()
                .map(node -> mobula.task().onNode(node).<Integer>submit(() -> Arrays.hashCode(value.get())))
                .toList();
        while (mobula.cluster().traffic().sentBytes() < sentBytes + NUMBERS)
            mobula.await(hashes, 1, Duration.ofMillis(1)).ready().forEach(ObjectRef::get); // throws if one has failed
        ProcessHandle.of(pids.get(NODES.indexOf(victim))).orElseThrow().destroyForcibly();

        assertEquals(Collections.nCopies(NODES.size(), Arrays.hashCode(numbers)), mobula.getAll(hashes));
        value.release();
    }

    @Test
    @Timeout(600)
    void allNodesReadADurableValueAtOnce() throws Exception {
        try (var cluster = LocalCluster.start(NODES.size(), List.of());
                Mobula mobula = cluster.connect()) {
            long[] numbers = new SplittableRandom(1).longs(NUMBERS).toArray();
            SavedValue saved = RunStorage.of(mobula).save(numbers, "numbers");

            List<ObjectRef<Integer>> hashes = NODES.stream()
                    .map(node -> mobula.task()
                            .onNode(node)
                            .<Integer>submit(() -> Arrays.hashCode((long[]) RunStorage.of(Mobula.current())
                                    .load(saved, ChainsProcessIT.class.getClassLoader()))))
                    .toList();

            assertEquals(Collections.nCopies(NODES.size(), Arrays.hashCode(numbers)), mobula.getAll(hashes));
        }
    }
}
