package io.mobula.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs checks from the queue, one at a time. It keeps its JVM for the classes of one batch. */
final class Worker {
    private static final Duration MAX_CHECK = Duration.ofMinutes(40);

    private final CheckQueue queue;
    private final TestCommands commands;
    private final Results results;
    private Optional<TestJvm> jvm = Optional.empty();

    private Worker(CheckQueue queue, TestCommands commands, Results results) {
        this.queue = queue;
        this.commands = commands;
        this.results = results;
    }

    /** Runs all checks with this many workers, and with one more for the checks in the background. */
    static void runAll(CheckQueue queue, int count, TestCommands commands, Results results) {
        var workers = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i <= count; i++) {
            var loads = i < count ? List.of(Check.Load.SHARED, Check.Load.BACKGROUND) : List.of(Check.Load.BACKGROUND);
            var worker = new Worker(queue, commands, results);
            workers.add(CompletableFuture.runAsync(() -> loads.forEach(worker::run), Thread.ofPlatform()::start));
        }
        workers.forEach(CompletableFuture::join);
        new Worker(queue, commands, results).run(Check.Load.ALONE);
    }

    private void run(Check.Load load) {
        Optional<Check> next = queue.begin(load);
        while (next.isPresent()) {
            Check check = next.get();
            Path log = results.begin(check);
            Outcome outcome = attempt(check, log);
            next = queue.after(check);
            // A failed test may have left its JVM or the shared cluster in any state.
            if ((next.isEmpty() || outcome.hasFailed()) && !endJvm(log) && !outcome.hasFailed())
                outcome = Outcome.failure("The tests have passed, but their JVM has not ended properly.");
            results.end(check, outcome);
            if (next.isEmpty()) next = queue.begin(load);
        }
    }

    private Outcome attempt(Check check, Path log) {
        try {
            return switch (check) {
                case Check.Tests tests -> runTests(tests, log);
                case Check.Program program -> runProgram(program, log);
            };
        } catch (Failure failure) {
            return Outcome.failure(failure.getMessage());
        } catch (IOException | UncheckedIOException failed) {
            Cleanup.blockIfEnding();
            return Outcome.failure(failed.toString());
        }
    }

    private Outcome runTests(Check.Tests tests, Path log) throws IOException {
        if (jvm.isEmpty()) {
            Command java = withPriority(commands.java(tests.setup()), tests);
            jvm = Optional.of(TestJvm.start(java, commands.classPath(tests.setup())));
        }
        return jvm.get().run(tests, log, MAX_CHECK);
    }

    private static Outcome runProgram(Check.Program program, Path log) throws IOException {
        Outcome outcome = Outcome.PASSED;
        for (Command command : program.commands().prepare()) {
            Process process = withPriority(command, program).startWithLog(log);
            try (var watchdog = new Watchdog(process, MAX_CHECK)) {
                if (Command.exitCode(process) != 0) outcome = Outcome.failure("A command " + watchdog.describeEnd());
            }
        }
        return outcome;
    }

    private static Command withPriority(Command command, Check check) {
        return check.load() == Check.Load.BACKGROUND ? command.withLowPriority() : command;
    }

    private boolean endJvm(Path log) {
        try {
            return jvm.isEmpty() || jvm.get().end(log);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            jvm = Optional.empty();
        }
    }
}
