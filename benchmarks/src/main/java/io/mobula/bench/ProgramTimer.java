package io.mobula.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts the server of one system, and times whole programs on it. */
final class ProgramTimer {
    /** A program that takes longer than this is not repeated. */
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

    /** Runs those of the system's programs that give one of these figures. The results include the failures. */
    Results measure(List<Benchmark> selected) throws InterruptedException {
        List<WholeProgram> programs = new ArrayList<>(system.programs());
        programs.removeIf(program -> program.benchmarks().stream().noneMatch(selected::contains));
        if (programs.isEmpty()) return results;
        guard.check();
        try (DiskFolder folder = DiskFolder.create();
                Server server = system.server().start(folder.path())) {
            if (programs.contains(WholeProgram.DEPLOYMENT)) HttpLoad.warmUp();
            var _ = run(system.warmUp(), server, folder.path());
            // Each peer runs only one of these groups, so no system has other work between the rounds of a group.
            Map<Boolean, List<WholeProgram>> groups =
                    programs.stream().collect(Collectors.partitioningBy(WholeProgram.OF_LIBRARIES::contains));
            takeTurns(groups.get(false), server, folder.path());
            takeTurns(groups.get(true), server, folder.path());
        } catch (IOException e) {
            guard.check();
            results.failed("whole programs", e);
        }
        results.endLine();
        return results;
    }

    /** All programs meet a warm server from the second round on. */
    private void takeTurns(List<WholeProgram> programs, Server server, Path folder) throws InterruptedException {
        List<WholeProgram> repeated = new ArrayList<>(programs);
        for (int round = 0; round < timing.starts(); round++)
            for (WholeProgram program : List.copyOf(repeated))
                if (!measure(program, server, folder)) repeated.remove(program);
    }

    /** Adds one repeat to the results. Returns whether the program should run again. */
    private boolean measure(WholeProgram program, Server server, Path folder) throws InterruptedException {
        if (!timing.equals(Timing.QUICK)) IdleWait.await();
        guard.check();
        try {
            if (program == WholeProgram.BACK_TO_BACK) {
                var _ = run(program, server, folder);
            }
            double seconds = run(program, server, folder);
            results.add(program.benchmark().name(), seconds);
            return seconds <= MAX_REPEATED_SECONDS;
        } catch (IOException e) {
            guard.check();
            results.failed(program.benchmark().name(), e);
            return false;
        }
    }

    /** Returns the seconds from the start of the program's process to its end. */
    private double run(WholeProgram program, Server server, Path folder) throws IOException, InterruptedException {
        int size = program.size(timing);
        List<String> command = system.launcher().command(program, size, server.address());
        var log = new LogFile(folder.resolve("program.log"));
        long start = System.nanoTime();
        try (ChildProcess process = ChildProcess.isolated(command, server.environment(), folder, log)) {
            if (program == WholeProgram.DEPLOYMENT) {
                String line = process.lineWith("serving ");
                int port = URI.create(line.substring(line.lastIndexOf(' ') + 1)).getPort();
                results.add(WholeProgram.FIRST_REQUESTS.name(), HttpLoad.echoesPerSecond(port, size));
            }
            printed.check(program, system.role(), process.finish());
            return Timing.secondsSince(start);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " " + log.lastLines(), e);
        }
    }
}
