package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.bench.GrowthRuns.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The program of {@link GrowthRuns}: grows one cluster, and measures each {@link GrowthLoad} at each size. */
final class GrowthDriver {
    /** The line that follows the repeats of one size. */
    static final String SIZE_DONE = "size done";

    /** The longest time for all sizes together. */
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private GrowthDriver() {}

    /** @param arguments an empty folder, the selection and the timing */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Selection selection = Selection.parse(arguments[1]);
        Timing timing = Timing.parse(arguments);
        List<GrowthLoad> loads = GrowthLoad.all().stream()
                .filter(load -> !selection.of(Figure.allOf(load)).isEmpty())
                .toList();
        try (var network = new LimitedNetwork()) {
            var cluster = new GrowingCluster(network, Path.of(arguments[0]));
            cluster.growTo(1);
            try (Mobula session = cluster.connect()) {
                Mobula mobula = session.withDeadline(LIMIT);
                for (int nodes : GrowthRuns.sizes(timing)) {
                    cluster.growTo(nodes);
                    startExecutors(mobula, nodes);
                    for (GrowthLoad load : loads)
                        if (load.idealRate(nodes) > 0) measure(load, mobula, nodes, network, timing);
                    if (mobula.cluster().nodes().size() != nodes) throw new IOException("A node has died");
                    System.out.println(SIZE_DONE);
                }
            }
        }
    }

    private static void startExecutors(Mobula mobula, int nodes) {
        var _ = mobula.getAll(IntStream.range(0, nodes)
                .mapToObj(
                        node -> mobula.task().onNode(GrowingCluster.name(node)).submit(() -> node))
                .toList());
    }

    /** Round 0 only warms up. Transfers wait for the links, and need no such round. */
    private static void measure(GrowthLoad load, Mobula mobula, int nodes, LimitedNetwork network, Timing timing)
            throws IOException {
        for (int round = load instanceof GrowthLoad.Sleep ? 0 : 1; round <= timing.starts(); round++) {
            Runnable work = load.prepare(mobula, nodes);
            System.gc(); // frees the arrays of earlier rounds
            Counters before = Counters.read(network);
            work.run();
            if (round > 0) Counters.read(network).report(before, load, load.idealRate(nodes));
        }
    }

    /** The use of the links and the cores up to one moment. Ticks are those of all cores of the machine. */
    private record Counters(long nanos, List<Long> linkBytes, long ticks, long idleTicks, Duration programCpu) {
        // Among the numbers in the first line of /proc/stat. Later numbers count some ticks a second time.
        private static final int IDLE = 3;
        private static final int WAITING_FOR_DISK = 4;
        private static final int KINDS_OF_TICK = 8;

        static Counters read(LimitedNetwork network) throws IOException {
            long[] ticks = Stream.of(
                            Files.readAllLines(Path.of("/proc/stat")).getFirst().split("\\s+", -1))
                    .skip(1)
                    .limit(KINDS_OF_TICK)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new Counters(
                    System.nanoTime(),
                    network.carriedBytes(),
                    LongStream.of(ticks).sum(),
                    ticks[IDLE] + ticks[WAITING_FOR_DISK],
                    ProcessHandle.current().info().totalCpuDuration().orElseThrow());
        }

        void report(Counters before, GrowthLoad load, double idealRate) {
            double seconds = (nanos - before.nanos) / 1e9;
            long busiestLinkBytes = IntStream.range(0, linkBytes.size())
                    .mapToLong(link -> linkBytes.get(link) - before.linkBytes.get(link))
                    .max()
                    .orElseThrow();
            for (Figure figure : Figure.values()) {
                double value = switch (figure) {
                    case RATE -> idealRate / seconds;
                    case IDEAL_RATE -> idealRate;
                    case LINK -> 100 * (busiestLinkBytes / seconds) / LimitedNetwork.LINK_BYTES_PER_SECOND;
                    case MACHINE_CPU -> 100 - 100.0 * (idleTicks - before.idleTicks) / (ticks - before.ticks);
                    case PROGRAM_CPU ->
                        100 * (programCpu.minus(before.programCpu).toNanos() / 1e9) / seconds;
                };
                Results.report(figure.of(load).name(), value);
            }
        }
    }
}
