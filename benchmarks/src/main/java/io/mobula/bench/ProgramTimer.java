package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts the server of one system, and times whole programs on it. */
final class ProgramTimer {
    /** A program that takes longer than this is repeated only to compare Mobula with a peer in turns. */
    private static final double MAX_REPEATED_SECONDS = 20;

    private final ProgramSystem system;
    private final Timing timing;
    private final ShutdownGuard guard;
    private final Results results;
    private final PrintedResults printed;

    ProgramTimer(ProgramSystem system, Timing timing, ShutdownGuard guard) {
        this(system, timing, guard, new PrintedResults());
    }

    ProgramTimer(ProgramSystem system, Timing timing, ShutdownGuard guard, PrintedResults printed) {
        this.printed = printed;
        this.system = system;
        this.timing = timing;
        this.guard = guard;
        this.results = new Results(system.name(), system.role(), System.err);
    }

    /** The table of whole programs, in which one system follows the other. */
    static Measurement install(Harness bench) throws IOException, InterruptedException {
        List<ProgramSystem> systems = new ArrayList<>(ProgramSystem.mobula(bench.folders()));
        for (Peer peer : bench.section().peers()) systems.add(ProgramSystem.of(peer, bench));
        systems.add(ProgramSystem.plainJava(bench.folders()));
        return () -> {
            List<Results> all = new ArrayList<>();
            for (ProgramSystem system : systems)
                all.add(new ProgramTimer(system, bench.timing(), bench.guard())
                        .measure(bench.section().benchmarks()));
            return all;
        };
    }

    /** Runs those of the system's programs that give one of these figures. The results include the failures. */
    Results measure(List<Benchmark> selected) throws InterruptedException {
        List<WholeProgram> programs = programsFor(selected);
        if (programs.isEmpty()) return results;
        try (Running running = start()) {
            if (programs.contains(WholeProgram.DEPLOYMENT)) HttpLoad.warmUp();
            // Each peer runs only one of these groups, so no system has other work between the rounds of a group.
            Map<Boolean, List<WholeProgram>> groups =
                    programs.stream().collect(Collectors.partitioningBy(WholeProgram.OF_LIBRARIES::contains));
            takeTurns(groups.get(false), running);
            takeTurns(groups.get(true), running);
        } catch (IOException e) {
            failed(e);
        }
        results.endLine();
        return results;
    }

    List<WholeProgram> programsFor(List<Benchmark> selected) {
        return system.programs().stream()
                .filter(program -> program.benchmarks().stream().anyMatch(selected::contains))
                .toList();
    }

    Results results() {
        return results;
    }

    /** Records that the server could not be started or has failed. */
    void failed(IOException cause) throws InterruptedException {
        guard.check();
        results.failed("whole programs", cause);
    }

    /** The system's server in its folder. */
    record Running(DiskFolder folder, Server server) implements Closeable {
        @Override
        public void close() throws IOException {
            try (folder) {
                server.close();
            }
        }
    }

    /** Starts the server, and warms it up. */
    Running start() throws IOException, InterruptedException {
        guard.check();
        DiskFolder folder = DiskFolder.create();
        Closeable started = folder::close;
        try {
            var running = new Running(folder, system.server().start(folder.path()));
            started = running;
            var _ = run(system.warmUp(), running);
            return running;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            try (var _ = started) {
                throw failure;
            }
        }
    }

    /** All programs meet a warm server from the second round on. */
    private void takeTurns(List<WholeProgram> programs, Running running) throws InterruptedException {
        List<WholeProgram> repeated = new ArrayList<>(programs);
        for (int round = 0; round < timing.starts(); round++)
            for (WholeProgram program : List.copyOf(repeated))
                if (measure(program, running) != Ending.SOON) repeated.remove(program);
    }

    enum Ending {
        SOON,
        LATE,
        FAILED
    }

    /** Adds one repeat to the results. */
    Ending measure(WholeProgram program, Running running) throws InterruptedException {
        if (!timing.equals(Timing.QUICK)) IdleWait.await();
        guard.check();
        try {
            if (program == WholeProgram.BACK_TO_BACK) {
                var _ = run(program, running);
            }
            double seconds = run(program, running);
            results.add(program.benchmark(), seconds);
            return seconds <= MAX_REPEATED_SECONDS ? Ending.SOON : Ending.LATE;
        } catch (IOException e) {
            guard.check();
            results.failed(program.benchmark().name(), e);
            return Ending.FAILED;
        }
    }

    /** Returns the seconds from the start of the program's process to its end. */
    private double run(WholeProgram program, Running running) throws IOException, InterruptedException {
        Server server = running.server();
        Path folder = running.folder().path();
        int size = program.size(timing);
        List<String> command = system.launcher().command(program, size, server.address());
        long start = System.nanoTime();
        try (ChildProcess process = ChildProcess.isolated(command, server.environment(), folder)) {
            if (program == WholeProgram.DEPLOYMENT) {
                String line = process.lineWith("serving ");
                int port = URI.create(line.substring(line.lastIndexOf(' ') + 1)).getPort();
                results.add(WholeProgram.FIRST_REQUESTS, HttpLoad.echoesPerSecond(port, size));
            }
            printed.check(program, system.role(), process.finish());
            return Timing.secondsSince(start);
        }
    }
}
