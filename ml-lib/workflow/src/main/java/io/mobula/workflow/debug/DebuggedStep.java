package io.mobula.workflow.debug;

import io.mobula.api.Mobula;
import io.mobula.api.Priority;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.DryRun;
import io.mobula.run.RunClient;
import io.mobula.run.core.AttemptId;
import io.mobula.run.exec.Debugger;
import io.mobula.run.exec.StepSearch;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.Values;
import io.mobula.run.record.DryStart;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A recorded task that can run again in this process. Its run, its cache and its assets do not hear of that. */
public record DebuggedStep(Mobula mobula, StepSearch.Found task) {
    private static final int MAX_RESULT_CHARS = 1_000;

    /**
     * Replays the run's code to get the task's values.
     *
     * <p>Failure: {@link IllegalArgumentException} with the reason why the task cannot be debugged.
     *
     * @param classes has the classes of the run's program
     */
    public static DebuggedStep find(Mobula mobula, String run, String path, ClassLoader classes) {
        var _ = Workflows.on(mobula); // makes the client
        RunClient client = RunClient.of(mobula);
        RunCopy copy = RunCopy.of(client.store(), run).orElseThrow(() -> refusal(path, "its run was deleted"));
        var search = new StepSearch(path);
        DryRun.Outcome replay = client.search(copy, owner(copy, classes), search);
        return switch (search.result().orElse(null)) {
            case StepSearch.Found found -> new DebuggedStep(mobula, found);
            case StepSearch.Refused(String reason) -> throw refusal(path, reason);
            case null ->
                throw refusal(
                        path,
                        "a code replay on this machine does not give its recorded values"
                                + failureOf(replay)
                                        .map(why -> ". It stops with " + why.describe())
                                        .orElse(""));
        };
    }

    private static Optional<Failure> failureOf(DryRun.Outcome replay) {
        Optional<Failure> stop = replay.findings().stop();
        return stop.isEmpty() && replay.ending().orElse(null) instanceof Ending.Failed(Failure why, var _)
                ? Optional.of(why)
                : stop;
    }

    private static Class<?> owner(RunCopy run, ClassLoader classes) {
        String name = run.commands().definition().ownerClass();
        try {
            return Class.forName(name, false, classes);
        } catch (ClassNotFoundException missing) {
            throw new IllegalArgumentException(
                    "The class %s of run %s is missing. Only a cluster saves Java code: name the program's jars or folders of classes with --jar"
                            .formatted(name, run.summary().id()),
                    missing);
        }
    }

    private static IllegalArgumentException refusal(String path, String reason) {
        return new IllegalArgumentException("Step " + path + " cannot be debugged: " + reason);
    }

    /** Runs the body once on this thread, and prints how it has ended. Returns the exit code: 0 if it has a result. */
    public int run(Consumer<String> printLine) {
        Consumer<String> print = text -> SecretMask.ofProcess()
                .apply(text)
                .lines()
                .map(line -> line.replace("\t", "    "))
                .forEach(printLine);
        try {
            List<String> refusedStart = DryStart.<Throwable>of(Optional.empty(), () -> {
                String result = ShortText.of(SecretMask.ofProcess().apply(String.valueOf(call())), MAX_RESULT_CHARS);
                print.accept("The step has returned " + result);
            });
            if (refusedStart.isEmpty()) return 0;
            print.accept("The step was stopped, because it would start a run, a sweep or a training run.");
        } catch (Throwable thrown) {
            print.accept("The step has ended with " + describe(thrown));
        }
        return 1;
    }

    private @Nullable Object call() throws Throwable {
        AttemptId attempt = task.context().attempt();
        var context = new Context(
                attempt.run() + "/" + attempt.path(), 1, "debugger", Optional.empty(), Priority.NORMAL, false);
        return Providers.get()
                .<@Nullable Object>callAsTask(
                        mobula, context, () -> task.context().run(task.body()));
    }

    /** Java's frames say nothing about a Python function. */
    private String describe(Throwable thrown) {
        if (task.debugger() == Debugger.PDB) return thrown.toString();
        Values.trimStack(thrown);
        var stack = new StringWriter();
        thrown.printStackTrace(new PrintWriter(stack));
        return stack.toString();
    }

    private record Context(
            String id, int attempt, String node, Optional<Duration> remaining, Priority priority, boolean isCancelled)
            implements TaskContext {}
}
