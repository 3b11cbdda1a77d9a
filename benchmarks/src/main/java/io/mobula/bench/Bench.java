package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command {@code mobula bench}: measures Mobula, optionally also peers, and prints the results side by side. It starts and ends all processes that it needs. */
public final class Bench {
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private final Options options;
    private final Folders folders;
    private final ShutdownGuard guard;

    /** Options of the command line. */
    record Options(
            Selection selection,
            List<Section> sections,
            Timing timing,
            Optional<Path> json,
            Optional<Path> markdown,
            Optional<Path> python,
            Optional<Path> earlier,
            Duration limit,
            RemoteRuns.Plan remote) {
        /** The number of turns of each system, where systems take turns. */
        int rounds() {
            return remote.rounds();
        }

        static Options parse(String[] arguments) {
            var given = new Arguments();
            new CommandLine(given).setOverwrittenOptionsAllowed(true).parseArgs(arguments);
            var peers = new LinkedHashSet<Peer>();
            for (String names : given.peers)
                for (String name : names.split(",", -1)) peers.add(Peer.parse(name.strip()));
            if (given.limitSeconds < 1) throw new IllegalArgumentException("--limit must be at least 1 second");
            var selection = new Selection(given.patterns);
            Timing timing = given.quick ? Timing.QUICK : Timing.FULL;
            var remote = new RemoteRuns.Plan(
                    RemoteSystem.choose(given.systems, peers), given.rounds.orElse(timing.repeats()));
            if (remote.systems().contains(RemoteSystem.RAY)) peers.add(Peer.RAY);
            List<Section> sections = Section.select(selection, List.copyOf(peers));
            List<Section.Kind> kinds = sections.stream().map(Section::kind).toList();
            if (!given.systems.isEmpty() && !kinds.equals(List.of(Section.Kind.REMOTE)))
                throw new IllegalArgumentException("--systems is for --only remote alone");
            if (given.rounds.isPresent()
                    && !List.of(Section.Kind.REMOTE, Section.Kind.REAL).containsAll(kinds))
                throw new IllegalArgumentException("--rounds is for --only remote and --only real");
            if (given.earlier.isPresent() && !kinds.contains(Section.Kind.REAL))
                throw new IllegalArgumentException("--earlier is for --only real");
            if (given.earlier.isPresent()
                    && !Files.isDirectory(given.earlier.get().resolve("dist/lib")))
                throw new IllegalArgumentException("--earlier needs a built clone of Mobula, but " + given.earlier.get()
                        + " has no dist/lib. Run ./mobula version there");
            for (RemoteSystem system : given.systems.isEmpty() ? List.<RemoteSystem>of() : remote.systems())
                if (RemoteRuns.rowsOf(system, selection).isEmpty())
                    throw new IllegalArgumentException(
                            system.word() + " runs none of the benchmarks that --only selects");
            return new Options(
                    selection,
                    sections,
                    timing,
                    given.json,
                    given.markdown,
                    given.python,
                    given.earlier.map(clone -> clone.toAbsolutePath().normalize()),
                    Duration.ofSeconds(given.limitSeconds),
                    remote);
        }
    }

    /** The class {@code Benchmarks} in {@code build/tools} has the help for these options. */
    private static final class Arguments {
        @Option(names = "--only", paramLabel = "PATTERN")
        private List<String> patterns = new ArrayList<>();

        @Option(names = "--peer", paramLabel = "NAME,...")
        private List<String> peers = new ArrayList<>();

        @Option(names = "--systems", paramLabel = "NAME,...", split = ",")
        private List<String> systems = new ArrayList<>();

        @Option(names = "--rounds", paramLabel = "N")
        private Optional<Integer> rounds = Optional.empty();

        @Option(names = "--quick")
        private boolean quick;

        @Option(names = "--json", paramLabel = "FILE")
        private Optional<Path> json = Optional.empty();

        @Option(names = "--markdown", paramLabel = "FILE")
        private Optional<Path> markdown = Optional.empty();

        @Option(names = "--python", paramLabel = "FILE")
        private Optional<Path> python = Optional.empty();

        @Option(names = "--earlier", paramLabel = "FOLDER")
        private Optional<Path> earlier = Optional.empty();

        @Option(names = "--limit", paramLabel = "SECONDS")
        private int limitSeconds = 120;
    }

    private Bench(Options options, Folders folders, ShutdownGuard guard) {
        this.folders = folders;
        this.options = options;
        this.guard = guard;
    }

    public static void main(String[] arguments) {
        Console console = Console.system(System.getenv());
        Options options;
        try {
            options = Options.parse(arguments);
        } catch (ParameterException | IllegalArgumentException e) {
            console.failure(e.getMessage() + "\nTry 'mobula bench --help'.");
            System.exit(USAGE_ERROR);
            return;
        }
        boolean succeeded = false;
        try (ShutdownGuard guard = ShutdownGuard.install();
                DiskFolder work = new DiskFolder(Files.createTempDirectory("mobula-bench"))) {
            succeeded = new Bench(options, Folders.with(work.path()), guard).run(console);
        } catch (IOException e) {
            console.failure(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
        } catch (InterruptedException stopped) {
            return; // the JVM is already exiting, with the code of the signal
        }
        if (!succeeded) System.exit(FAILED);
    }

    /** Measures and reports. Returns whether every part succeeded. */
    private boolean run(Console console) throws IOException, InterruptedException {
        // Installs first, so that a missing program is reported before minutes of measuring.
        Map<Section, Measurement> tables = new LinkedHashMap<>();
        for (Section section : options.sections())
            tables.put(section, section.kind().install(new Harness(section, options, folders, guard)));

        List<Report> reports = new ArrayList<>();
        for (Section section : options.sections()) {
            List<Results> all = tables.get(section).run();
            reports.add(new Report(Machine.here(), section.kind(), section.benchmarks(), all));
        }
        for (Report report : reports) report.print(console);
        if (options.json().isPresent()) Report.writeJson(options.json().get(), reports);
        if (options.markdown().isPresent())
            Report.writeMarkdown(options.markdown().get(), reports);
        return reports.stream()
                .flatMap(report -> report.all().stream())
                .allMatch(results -> results.failures().isEmpty());
    }
}
