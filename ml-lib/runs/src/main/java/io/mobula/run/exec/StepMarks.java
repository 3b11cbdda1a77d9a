package io.mobula.run.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps of one run that a person has marked as done or skipped. Like a result, a mark holds until a retry names its
 * step, or repeats a step before it.
 *
 * <p>A marked step gives a placeholder, which passes through blocks, maps and loops but can never be loaded.
 *
 * <p>Thread safety: immutable.
 */
public final class StepMarks {
    /** Begins a placeholder, before the path of its step. A placeholder claims to be a list, whose bytes are never a user's. */
    private static final byte[] PLACEHOLDER = "\0no result of the marked step\0".getBytes(UTF_8);

    private record Entry(RunCommand.Mark mark, int generation) {}

    private final Map<String, Entry> byPath = new HashMap<>();

    StepMarks(Commands commands) {
        int generation = 0;
        for (RunCommand command : commands.all()) {
            if (command instanceof RunCommand.Restart restart) {
                generation++;
                for (String from : restart.from())
                    byPath.keySet().removeIf(path -> overlap(path, StepPaths.inFirstAttempt(from)));
            } else if (command instanceof RunCommand.Mark mark) {
                for (String path : mark.steps()) byPath.put(path, new Entry(mark, generation));
            }
        }
    }

    /** Whether a mark, and not a retry, has begun this generation. */
    boolean hasBegun(int generation) {
        return byPath.values().stream().anyMatch(entry -> entry.generation() == generation);
    }

    private static boolean overlap(String one, String other) {
        return StepPaths.isWithin(one, other) || StepPaths.isWithin(other, one);
    }

    private Optional<Entry> find(Scope scope, String path) {
        if (byPath.isEmpty()) return Optional.empty();
        return Optional.ofNullable(byPath.get(StepPaths.inFirstAttempt(path)))
                .filter(entry -> scope.isCurrent(entry.generation()));
    }

    /** Records the end of a graph's node if it is marked. Empty if it must run. */
    public static Optional<RunCommand.Mark.As> endNode(Scope scope, String path) {
        return scope.run.marks.find(scope, path).map(entry -> {
            LocalSteps.skip(
                    scope, path, RunEvent.Step.local(StepKind.SKIPPED, "").endedBy(entry.mark()));
            scope.follow(entry.generation());
            scope.earlierWork().addUnknown();
            return entry.mark().as();
        });
    }

    /**
     * Records the end of a task if it is marked, and returns whether it is. The record keeps the task's identity, by which
     * plain code finds its steps.
     */
    static boolean endTask(Scope scope, RunEvent.Step task, Optional<StepHistory> recorded) {
        if (recorded.isPresent()) return recorded.get().began().step().mark().isPresent();
        String path = scope.path();
        Optional<Entry> entry = scope.run.marks.find(scope, path);
        if (entry.isEmpty()) return false;
        RunEvent.Step marked = task.withRepeats(scope.run.history.repeats(path))
                .endedBy(entry.get().mark());
        scope.run.writer.append(scope.begin(path, marked).began(), scope.success(path, Value.NOTHING));
        return true;
    }

    public static Value placeholder(String step) {
        byte[] bytes = (new String(PLACEHOLDER, UTF_8) + step).getBytes(UTF_8);
        return new Value(new SavedValue(bytes, List.of()), true);
    }

    public static boolean isPlaceholder(Value value) {
        byte[] bytes = value.saved().bytes();
        return value.isList() && Arrays.mismatch(bytes, PLACEHOLDER) == PLACEHOLDER.length;
    }

    /** The failure of a step that needs the value behind this placeholder. */
    public static Failure failure(String reader, Value placeholder) {
        return Failure.ofMarkedInput(
                reader, new String(placeholder.saved().bytes(), UTF_8).substring(PLACEHOLDER.length));
    }
}
