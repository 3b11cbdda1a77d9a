package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Executors pass a large value on while they receive it (BULK-8). */
@Tag("slow")
class ChainsProcessIT {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4");
    private static final int NUMBERS = 6_000_000;

    @Test
    @Timeout(600)
    void allReadersGetTheValueAlthoughOneOfThemIsKilled() throws Exception {
        try (var cluster = LocalCluster.start(NODES.size(), List.of("store.memory=256 MiB"));
                Mobula mobula = cluster.connect()) {
            for (String victim : NODES) {
                List<Long> pids = mobula.getAll(NODES.stream()
                        .map(node -> mobula.task()
                                .onNode(node)
                                .<Long>submit(() -> ProcessHandle.current().pid()))
                        .toList());
                long[] numbers = new SplittableRandom(NODES.indexOf(victim))
                        .longs(NUMBERS)
                        .toArray();
                ObjectRef<long[]> value = mobula.put(numbers);
                long sentBytes = mobula.cluster().traffic().sentBytes();

                List<ObjectRef<Integer>> hashes = NODES.stream()
                        .map(node -> mobula.task().onNode(node).<Integer>submit(() -> Arrays.hashCode(value.get())))
                        .toList();
                while (mobula.cluster().traffic().sentBytes() < sentBytes + NUMBERS) Thread.sleep(1);
                ProcessHandle.of(pids.get(NODES.indexOf(victim))).orElseThrow().destroyForcibly();

                assertEquals(Collections.nCopies(NODES.size(), Arrays.hashCode(numbers)), mobula.getAll(hashes));
                value.release();
            }
        }
    }
}
