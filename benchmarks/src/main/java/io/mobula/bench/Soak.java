package io.mobula.bench;

import io.mobula.bench.chaos.ResourceUse;
import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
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
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples a cluster under a load, and says which figures have levelled off. Its {@code main} is the command {@code mobula bench --soak MINUTES}. */
public final class Soak {
    private static final int MIN_MINUTES = 3;
    private static final int MAX_MINUTES = 600;
    private static final int MAX_SAMPLES = 30;
    private static final double MIB = 1 << 20;
    private static final Duration FOLDER_INTERVAL = Duration.ofSeconds(5);
    private static final double NOISE_THREADS = 3;
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    /** The work on the cluster. It may kill every node but the first. */
    interface Load extends AutoCloseable {
        /** Begins the work that starts further processes, which are not sampled. */
        default void start() {}

        /** Causes the faults that are due when this share of the time has passed, and waits for the recovery. */
        default void advance(double share, Console console) throws IOException, InterruptedException {}

        /** Runs the work while no short-lived process disturbs it. */
        default void undisturbed(Work work) throws IOException, InterruptedException {
            work.run();
        }

        default double memoryNoiseMib() {
            return 1;
        }

        /** Each of the two replicated logs grows by at least 1 MiB before a snapshot cuts it. */
        default double diskNoiseMib(String folder) {
            return 2;
        }

        /** Prints how much was done so far. */
        void report(Console console);

        /** Stops the load, prints how much was done, and returns whether all of it has succeeded. */
        boolean finish(Console console);

        @Override
        void close();
    }

    interface LoadFactory {
        Load on(LocalCluster cluster) throws IOException, InterruptedException;
    }

    interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final LocalCluster cluster;
    private final Load load;
    private final Console console;
    private final Map<String, Trend> trends = new TreeMap<>();

    /** For each process, its heap at the half of the time and at the last sample. */
    private final Map<String, ResourceUse> halfway = new TreeMap<>();

    private final Map<String, ResourceUse> latest = new TreeMap<>();

    /** The samples of each process that has native memory tracking. */
    private final Map<String, List<SoakMemory>> memories = new TreeMap<>();

    /** The highest size of each folder since the last sample, in MiB. */
    private final Map<String, Double> folderPeaks = new TreeMap<>();

    private Soak(LocalCluster cluster, Load load, Console console) {
        this.cluster = cluster;
        this.load = load;
        this.console = console;
    }

    public static void main(String[] arguments) throws InterruptedException {
        runAndExit(1, List.of("--set", "api.port=0"), SoakLoad::new, arguments);
    }

    /**
     * @param ownOptions the options of {@code mobula cluster up} that the load needs
     * @param arguments the minutes; then further options
     */
    static void runAndExit(int nodes, List<String> ownOptions, LoadFactory factory, String[] arguments)
            throws InterruptedException {
        Console console = Console.system(System.getenv());
        int minutes = arguments.length > 0 && arguments[0].matches("\\d{1,4}") ? Integer.parseInt(arguments[0]) : 0;
        if (minutes < MIN_MINUTES || minutes > MAX_MINUTES) {
            console.failure(
                    "A soak needs %d to %d minutes.\nTry 'mobula bench --help'.".formatted(MIN_MINUTES, MAX_MINUTES));
            System.exit(USAGE_ERROR);
        }
        // The warm-up of a spare executor after each program would cost more than the whole load.
        var options = new ArrayList<>(List.of("--set", "executor.spares=0", "--set", "durable.unclaimed=2m"));
        options.addAll(ownOptions);
        options.addAll(List.of(arguments).subList(1, arguments.length));
        boolean passed = false;
        try (ShutdownGuard guard = ShutdownGuard.install();
                var cluster = LocalCluster.startIn(
                        DiskFolder.create().path(), nodes, 4, Map.of(), options.toArray(String[]::new));
                Load load = factory.on(cluster)) {
            passed = new Soak(cluster, load, console).run(minutes, guard);
        } catch (IOException e) {
            console.failure(String.valueOf(e.getMessage()));
        }
        System.exit(passed ? 0 : FAILED);
    }

    private boolean run(int minutes, ShutdownGuard guard) throws IOException, InterruptedException {
        Map<String, ProcessHandle> processes = processes();
        load.start();
        int samples = Math.min(minutes, MAX_SAMPLES);
        double seconds = 60.0 * minutes;
        long begunNanos = System.nanoTime();
        for (int sample = 1; sample <= samples; sample++) {
            do {
                Thread.sleep(FOLDER_INTERVAL);
                guard.check();
                load.advance(Timing.secondsSince(begunNanos) / seconds, console);
                load.undisturbed(this::measureFolders);
            } while (Timing.secondsSince(begunNanos) < seconds * sample / samples);
            console.line("Minute %.0f".formatted(Timing.secondsSince(begunNanos) / 60));
            load.undisturbed(() -> {
                for (var process : processes.entrySet()) sampleProcess(process.getKey(), process.getValue());
            });
            sampleFolders();
            load.report(console);
            if (sample == samples / 2) halfway.putAll(latest);
        }
        boolean level = report();
        return load.finish(console) && level;
    }

    /** The supervisor and the JVMs of the first node, by role and id. All must live until the end. */
    private Map<String, ProcessHandle> processes() throws IOException {
        ProcessHandle node = ProcessHandle.of(cluster.nodes().getFirst().pid()).orElseThrow();
        var roles = Map.of("NodeMain", "node", "ServerMain", "control API", "ExecutorMain", "executor");
        var found = new TreeMap<>(Map.of("supervisor", cluster.process()));
        for (ProcessHandle process :
                Stream.concat(Stream.of(node), node.descendants()).toList()) {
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
        Optional<SoakMemory> memory = SoakMemory.of(process.pid(), resident);
        if (memory.isPresent()) resident = memory.get().totalMib();
        ResourceUse use = ResourceUse.of(process.pid());
        latest.put(name, use);
        add(name + ": heap, MiB", load.memoryNoiseMib(), use.heapBytes() / MIB);
        add(name + ": resident, MiB", load.memoryNoiseMib(), resident);
        add(name + ": threads", NOISE_THREADS, use.threads());
        add(name + ": descriptors", 0, use.descriptors());
        long cpuSeconds =
                process.info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
        console.line("  %s: %s, resident %.1f MiB, %d s of CPU".formatted(name, use, resident, cpuSeconds));
        memory.ifPresent(parts -> addMemory(name, parts));
    }

    private void addMemory(String name, SoakMemory memory) {
        List<SoakMemory> samples = memories.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!samples.isEmpty()) console.line("    changes in MiB: " + memory.changesSince(samples.getLast()));
        samples.add(memory);
    }

    /** Takes the mean of the nodes, because a file may have its copies on any of them. */
    private void measureFolders() throws IOException {
        var folders = new ArrayList<>(List.of(cluster.folder().resolve("logs")));
        List<SupervisorState.Node> nodes = cluster.nodes();
        for (SupervisorState.Node node : nodes) {
            try (Stream<Path> ofNode = Files.list(cluster.folder().resolve("nodes", node.name()))) {
                ofNode.filter(Files::isDirectory).forEach(folders::add);
            }
        }
        var sizes = new HashMap<String, Double>();
        for (Path folder : folders)
            sizes.merge(folder.getFileName().toString(), bytes(folder) / MIB / nodes.size(), Double::sum);
        sizes.forEach((name, size) -> folderPeaks.merge(name, size, Math::max));
    }

    private void sampleFolders() {
        var line = new StringJoiner(", ", "  folders in MiB: ", "");
        folderPeaks.forEach((name, size) -> {
            add("folder " + name + ", MiB", load.diskNoiseMib(name), size);
            line.add("%s %.1f".formatted(name, size));
        });
        folderPeaks.clear();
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
        memories.forEach((name, samples) -> console.line("\nResident memory of the %s in the last third, MiB: %s"
                .formatted(name, samples.getLast().changesSince(samples.get(2 * samples.size() / 3 - 1)))));
        return trends.values().stream().allMatch(Trend::isLevel);
    }
}
