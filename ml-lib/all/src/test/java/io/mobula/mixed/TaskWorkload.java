package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A chain of tasks on each node. The large results stay in the executors, so a kill also loses the inputs of running tasks. */
final class TaskWorkload implements Workload {
    /** Makes a block larger than {@code store.inline-limit}. */
    private static final int BLOCK_LENGTH = 40_000;

    private final Mobula mobula;
    private final Gate gate;
    private final List<ObjectRef<long[]>> blocks = new ArrayList<>();
    private final List<long[]> expected = new ArrayList<>();

    TaskWorkload(Mobula mobula, Path folder) throws IOException {
        this.mobula = mobula;
        gate = Gate.in(folder.resolve("tasks"), NODES);
        for (int chain = 0; chain < NODES; chain++) {
            expected.add(new Random(chain).longs(BLOCK_LENGTH).toArray());
            blocks.add(mobula.put(expected.getLast()));
        }
    }

    private static long[] next(long[] block, Round round) {
        return Arrays.stream(block).map(value -> 31 * value + round.number()).toArray();
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    @Override
    public void begin(Round round) {
        for (int chain = 0; chain < NODES; chain++) blocks.set(chain, submit(gate, round, chain));
        expected.replaceAll(block -> next(block, round));
    }

    private ObjectRef<long[]> submit(Gate gate, Round round, int chain) {
        ObjectRef<long[]> input = blocks.get(chain);
        return mobula.task()
                .cpus(0.1)
                .preferNode(FaultyCluster.nodeName(chain))
                .maxRetries(RETRIES)
                .submit(() -> {
                    gate.pass(round, chain);
                    return next(input.get(), round);
                });
    }

    /** Fetches only hashes, because a copy in this process would survive the next kill. */
    @Override
    public void finish(Round round, Set<Long> killed) {
        for (int chain = 0; chain < NODES; chain++) {
            ObjectRef<Integer> hash = blocks.get(chain).map(block -> Arrays.hashCode(block));
            assertEquals(Arrays.hashCode(expected.get(chain)), hash.get(LIMIT));
        }
    }

    @Override
    public void check() {
        for (int chain = 0; chain < NODES; chain++)
            assertArrayEquals(expected.get(chain), blocks.get(chain).get(LIMIT));
    }
}
