package io.mobula.cluster;

import static io.mobula.cluster.LocalCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.error.MobulaException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Actors by key that call each other while they move, and that need more memory than their process has. */
@Tag("slow")
class BusyKeysProcessIT {
    private static final int KEYS = 50;

    public static final class Count implements Restorable<Integer> {
        final byte[] model;
        private int count;

        Count(int modelBytes) {
            model = new byte[modelBytes];
        }

        public int add() {
            return ++count;
        }

        @Override
        public Integer snapshot() {
            return count;
        }

        @Override
        public void restore(Integer saved) {
            count = saved;
        }
    }

    @Test
    void aNewVersionAKillAndADrainNeitherRepeatNorLoseCallsBetweenKeys() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(2, List.of("api.port=off", "executor.spares=0"));
                Mobula mobula = cluster.connect()) {
            define(cluster, 1);
            ActorsByKey<Count> counts = mobula.byKey(Count.class, "counts");
            var changes = new FutureTask<>(() -> {
                define(cluster, 2);
                cluster.replace("node-2");
                define(cluster, 3);
                return CommandLine.run(cluster, 0, "drain", "node-2");
            });
            Thread.ofPlatform().start(changes);
            var calls = new ArrayList<ObjectRef<Void>>();
            for (int i = 0; !changes.isDone(); i++) {
                int number = i % KEYS;
                calls.add(counts.of("outer " + number).run(_ -> {
                    counts.of("awaited " + number).call(Count::add).get();
                    counts.of("sent " + number).send(Count::add);
                }));
                if (i >= KEYS) calls.get(i - KEYS).get(LIMIT);
            }
            changes.get();
            mobula.getAll(calls);
            assertEquals(calls.size(), sum(counts, "awaited "));
            Until.value("the sent calls run", LIMIT, () -> sum(counts, "sent "), sum -> sum == calls.size());
        }
    }

    @Test
    void aSendThatIsTooLargeIsRefusedAndHoldsUpNoOtherCall() throws Exception {
        List<String> settings = List.of("api.port=off", LocalCluster.WITHOUT_EXECUTORS, "store.memory=16MiB");
        try (LocalCluster cluster = LocalCluster.start(1, settings);
                Mobula mobula = cluster.connect()) {
            ActorsByKey<Count> counts = mobula.byKey(Count.class, "counts").define(_ -> new Count(0));
            ObjectRef<Void> large = counts.of("sender").run(_ -> {
                var bytes = new byte[20 << 20];
                counts.of("receiver").send(other -> other.restore(bytes.length));
            });
            ObjectRef<Integer> later = counts.of("sender")
                    .call(_ -> counts.of("other").call(Count::add).get());

            assertEquals(1, later.get(LIMIT));
            String message = assertThrows(MobulaException.class, large::get).getMessage();
            assertTrue(message.contains("half of the object store"), message);
        }
    }

    /** The processes of this program's job end with its version. */
    private static void define(LocalCluster cluster, int modelBytes) {
        try (Mobula program = cluster.connect()) {
            program.byKey(Count.class, "counts").define(_ -> new Count(modelBytes));
        }
    }

    private static int sum(ActorsByKey<Count> counts, String prefix) {
        return IntStream.range(0, KEYS)
                .map(number -> counts.of(prefix + number).call(Count::snapshot).get(LIMIT))
                .sum();
    }

    @Test
    void keysSleepWhenTheHeapIsShort() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(1, List.of("api.port=off", "executor.heap=128MiB"));
                Mobula mobula = cluster.connect()) {
            ActorsByKey<Count> counts = mobula.byKey(Count.class, "large").define(_ -> new Count(1 << 20));
            for (int round = 1; round <= 2; round++)
                for (int key = 0; key < 600; key++)
                    assertEquals(
                            round, counts.of("model " + key).call(Count::add).get(LIMIT));
        }
    }
}
