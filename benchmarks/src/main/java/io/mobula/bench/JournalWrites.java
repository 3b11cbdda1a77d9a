package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.bench.Results.Spread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Measures forced writes of one small record, one after the other. A durable step needs one such write. */
final class JournalWrites {
    private static final Benchmark FILE =
            Benchmark.millis("forced write, plain file", "200 bytes into a file, without Mobula");
    private static final Replicas ONE = new Replicas(1, "forced write, 1 control node");
    private static final Replicas THREE = new Replicas(3, "forced write" + DurableRuns.REPLICATED);
    static final List<Part> PARTS = List.of(
            new Part(List.of(FILE), (bench, results) -> writeFile(bench.timing(), results)), ONE.part(), THREE.part());

    private static final int RECORD_BYTES = 200;

    private record Replicas(int count, String name) {
        Part part() {
            return new Part(List.of(time(), cpu()), (bench, results) -> writeJournal(this, bench.timing(), results));
        }

        Benchmark time() {
            return Benchmark.millis(name, "200 bytes from a program into the journal");
        }

        Benchmark cpu() {
            return Benchmark.millis(name + ", CPU", "the CPU time of all nodes for that write");
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    private JournalWrites() {}

    /** Like a file of the journal, this one has its size in advance. */
    private static void writeFile(Timing timing, Results results) throws IOException {
        try (DiskFolder folder = DiskFolder.create()) {
            Path path = Files.write(folder.path().resolve("records"), new byte[RECORD_BYTES]);
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                Write write = () -> {
                    file.write(ByteBuffer.allocate(RECORD_BYTES), 0);
                    file.force(false);
                };
                for (int i = 0; i < timing.repeats(); i++)
                    results.add(
                            FILE,
                            Spread.of(millisOfEach(write, timing.seconds())).median());
            }
        }
    }

    private static void writeJournal(Replicas replicas, Timing timing, Results results) throws IOException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(replicas.count(), 2);
                Mobula mobula = Mobula.connect(cluster.options())) {
            Journal journal = RunStorage.of(mobula).journal();
            Write write = () -> journal.write(new Transaction().append("bench/records", new byte[RECORD_BYTES]))
                    .join();
            List<ProcessHandle> nodes = cluster.process().children().toList();
            write.run(); // creates the journal
            var _ = millisOfEach(write, 2 * timing.warmUpSeconds()); // as long as for a durable step on a cluster
            for (int i = 0; i < timing.repeats(); i++) {
                long cpuBefore = TriggerCosts.cpuMillis(nodes);
                List<Double> millis = millisOfEach(write, timing.seconds());
                double cpuMillis = (double) (TriggerCosts.cpuMillis(nodes) - cpuBefore);
                results.add(replicas.time(), Spread.of(millis).median());
                results.add(replicas.cpu(), cpuMillis / millis.size());
            }
        }
    }

    private static List<Double> millisOfEach(Write write, double seconds) throws IOException {
        List<Double> millis = new ArrayList<>();
        long firstNanos = System.nanoTime();
        do {
            long startNanos = System.nanoTime();
            write.run();
            millis.add((System.nanoTime() - startNanos) / 1e6);
        } while (Timing.secondsSince(firstNanos) < seconds);
        return millis;
    }
}
