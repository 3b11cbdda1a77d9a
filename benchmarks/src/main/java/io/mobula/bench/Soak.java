package io.mobula.bench;

import io.mobula.bench.chaos.ResourceUse;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command {@code mobula bench --soak MINUTES}: samples a cluster under a {@link SoakLoad}, and says which figures have levelled off. */
public final class Soak {
    private static final int MIN_MINUTES = 3;
    private static final int MAX_MINUTES = 600;
    private static final int MAX_SAMPLES = 30;
    private static final double MIB = 1 << 20;
    private static final double NOISE_MIB = 1;

    /** Each of the two replicated logs grows by at least 1 MiB before a snapshot cuts it. */
    private static final double NOISE_DISK_MIB = 2;

    private static final double NOISE_THREADS = 3;
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private final Console console = Console.system(System.getenv());
    private final Map<String, Trend> trends = new TreeMap<>();

    /** For each process, its heap at the half of the time and at the last sample. */
    private final Map<String, ResourceUse> halfway = new TreeMap<>();

    private final Map<String, ResourceUse> latest = new TreeMap<>();

    private Soak() {}

    /** @param arguments the minutes; then options for {@code mobula cluster up} */
    public static void main(String[] arguments) throws InterruptedException {
        var soak = new Soak();
        int minutes = arguments.length > 0 && arguments[0].matches("\\d{1,4}") ? Integer.parseInt(arguments[0]) : 0;
        if (minutes < MIN_MINUTES || minutes > MAX_MINUTES) {
            soak.console.failure(
                    "--soak needs %d to %d minutes.\nTry 'mobula bench --help'.".formatted(MIN_MINUTES, MAX_MINUTES));
            System.exit(USAGE_ERROR);
        }
        // The warm-up of a spare executor after each program would cost more than the whole load.
        var options = new ArrayList<>(
                List.of("--set", "executor.spares=0", "--set", "durable.unclaimed=2m", "--set", "api.port=0"));
        options.addAll(List.of(arguments).subList(1, arguments.length));
        boolean passed = false;
        try (ShutdownGuard guard = ShutdownGuard.install();
                var cluster = LocalCluster.startIn(
                        DiskFolder.create().path(), 1, 4, Map.of(), options.toArray(String[]::new))) {
            passed = soak.run(cluster, minutes, guard);
        } catch (IOException e) {
            soak.console.failure(String.valueOf(e.getMessage()));
        }
        System.exit(passed ? 0 : FAILED);
    }

    private boolean run(LocalCluster cluster, int minutes, ShutdownGuard guard)
            throws IOException, InterruptedException {
        try (var load = new SoakLoad(cluster)) {
            Map<String, ProcessHandle> processes = processes(cluster);
            load.startPrograms(cluster);
            int samples = Math.min(minutes, MAX_SAMPLES);
            long begunNanos = System.nanoTime();
            for (int sample = 1; sample <= samples; sample++) {
                for (; Timing.secondsSince(begunNanos) < 60.0 * minutes * sample / samples; Thread.sleep(1_000))
                    guard.check();
                console.line("Minute %.0f".formatted(Timing.secondsSince(begunNanos) / 60));
                load.betweenPrograms(() -> {
                    for (var process : processes.entrySet()) sampleProcess(process.getKey(), process.getValue());
                    sampleFolders(cluster.folder());
                });
                load.report(console);
                if (sample == samples / 2) halfway.putAll(latest);
            }
            boolean level = report();
            return load.finish(console) && level;
        }
    }

    /** The JVMs of the cluster, by role and id. All must live until the end. */
    private static Map<String, ProcessHandle> processes(LocalCluster cluster) throws IOException {
        var roles = Map.of("NodeMain", "node", "ServerMain", "control API", "ExecutorMain", "executor");
        var found = new TreeMap<>(Map.of("supervisor", cluster.process()));
        for (ProcessHandle process : cluster.process().descendants().toList()) {
            String command = Files.readString(Path.of("/proc/" + process.pid(), "cmdline"));
            roles.forEach((main, role) -> {
                if (command.contains(main)) found.put(role + " " + process.pid(), process);
            });
        }
        return found;
    }

    private void sampleProcess(String name, ProcessHandle process) throws IOException, InterruptedException {
        if (!process.isAlive()) throw new IOException("The " + name + " has ended during the soak.");
        ResourceUse.trim(process.pid());
        // The share of mapped jars would vary with the other JVMs of the machine.
        double resident = ProcessMemory.proportionalKib(process.pid(), ProcessMemory.Pages.WITHOUT_FILES) / 1024.0;
        ResourceUse use = ResourceUse.of(process.pid());
        latest.put(name, use);
        add(name + ": heap, MiB", NOISE_MIB, use.heapBytes() / MIB);
        add(name + ": resident, MiB", NOISE_MIB, resident);
        add(name + ": threads", NOISE_THREADS, use.threads());
        long cpuSeconds =
                process.info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
        console.line("  %s: %s, resident %.1f MiB, %d s of CPU".formatted(name, use, resident, cpuSeconds));
    }

    private void sampleFolders(Path cluster) throws IOException {
        var line = new StringJoiner(", ", "  folders in MiB: ", "");
        try (Stream<Path> ofNode = Files.list(cluster.resolve("nodes/node-1"))) {
            for (Path folder : Stream.concat(
                            ofNode.filter(Files::isDirectory).sorted(), Stream.of(cluster.resolve("logs")))
                    .toList()) {
                double size = bytes(folder) / MIB;
                add("folder " + folder.getFileName() + ", MiB", NOISE_DISK_MIB, size);
                line.add("%s %.1f".formatted(folder.getFileName(), size));
            }
        }
        console.line(line.toString());
    }

    /** A file with several hard links counts once. */
    private static long bytes(Path folder) throws IOException {
        var sizes = new HashMap<Object, Long>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.put(attributes.fileKey(), attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException deleted) {
                return FileVisitResult.CONTINUE;
            }
        });
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private void add(String figure, double noise, double value) {
        trends.computeIfAbsent(figure, _ -> new Trend(noise)).add(value);
    }

    /** Returns whether all figures are level. */
    private boolean report() {
        trends.values().removeIf(trend -> trend.size() < 3); // a folder that has just appeared
        console.line("\n| highest value | first third | second third | last third | |\n|---|---|---|---|---|");
        trends.forEach((figure, trend) -> console.line("| %s | %s | %s |"
                .formatted(
                        figure,
                        trend.peaks().stream().map("%.1f"::formatted).collect(Collectors.joining(" | ")),
                        trend.isLevel() ? "level" : "GROWING")));
        latest.forEach((name, use) -> console.line("\nHeap of the %s in the second half: %s"
                .formatted(name, use.grownSince(halfway.getOrDefault(name, use)))));
        return trends.values().stream().allMatch(Trend::isLevel);
    }
}
