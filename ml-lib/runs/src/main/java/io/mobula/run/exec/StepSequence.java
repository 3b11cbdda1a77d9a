package io.mobula.run.exec;

import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.SetUse;
import io.mobula.run.exec.RecordedSteps.Use;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the steps of one scope of plain code their paths: {@code mail}, {@code mail#2} and so on.
 *
 * <p>A replay may meet the steps in another order, because each JVM iterates over a {@code Set.of} in its own way. A
 * task then gets the path of the recorded task with its name, its values and its code. A step without values gets the path of the
 * one that followed its predecessor.
 *
 * <p>Thread safety: the thread of the scope.
 */
public final class StepSequence {
    private static final int NEW = Integer.MAX_VALUE;

    private final Scope scope;
    private final Replay replay;
    private final RecordedSteps recorded;
    /** For each name, a number below which all are used. */
    private final Map<String, Integer> lowestUnused = new HashMap<>();
    /** For each name, the highest number that was given to a new step. */
    private final Map<String, Integer> highestNew = new HashMap<>();
    /** For each generation, the recorded position of the first step that has ended with it. */
    private final Map<Integer, Integer> firstOfGeneration = new HashMap<>(2);

    private final RepeatedSteps repeated = new RepeatedSteps();
    private final Set<Use> passedOver = new HashSet<>();
    private String previous = RecordedSteps.BEGINNING;
    private String lastInLog;
    private boolean isOutOfOrder;
    /** Whether a step has been allowed to come before recorded ones that it had followed. */
    private boolean hasRunAhead;

    private volatile boolean hasUsedStandIn;

    public StepSequence(Scope scope) {
        this.scope = scope;
        this.replay = scope.run.replay;
        this.recorded = new RecordedSteps(scope);
        this.lastInLog = recorded.lastKey();
        this.isOutOfOrder = recorded.hasInsertedSteps();
        firstOfGeneration.put(scope.generation(), -1);
    }

    /**
     * Runs the next step of this name.
     *
     * @param task empty for a step without a body
     * @param step gets the scope and the path
     */
    public <T extends @Nullable Object> T next(
            String name, Optional<TaskStep.Call> task, BiFunction<Scope, String, T> step) {
        replay.noteCode(scope);
        Optional<Use> use = choose(name, task);
        String key = use.map(found -> found.key).orElseGet(() -> newKey(name));
        if (use.isPresent()) take(use.get());
        // Among recorded steps, a block or a map without steps is not new. It only has left no record.
        else if (task.isPresent() || isOutOfOrder || !hasRecordedAhead()) insert(key);
        int position = use.map(found -> found.position).orElse(NEW);
        boolean runsAhead =
                isOutOfOrder && (hasRecordedAhead() || !passedOver.isEmpty()) && replay.mayReorder(scope.path());
        hasRunAhead |= runsAhead;
        Scope own = scope.at(scope.path());
        own.recordedFollow |= hasRecordedAhead();
        if (runsAhead && replay.isDry() && own.lookAhead == null) own.lookAhead = this::noteStandIn;
        scope.setGeneration(generationBefore(position));
        boolean mayFollowSet = scope.setUse.filter(SetUse::iteratesUnordered).isPresent();
        if (mayFollowSet) checkTurn(name, task);
        boolean isOfOtherProcess = mayFollowSet
                && !replay.order.isSameProcess()
                && use.filter(found -> counts(found) && !replay.isKeptByUser(path(key), found.generation))
                        .isPresent();
        try {
            T result = step.apply(own, path(key));
            // A step without a result, such as a sleep, has nothing that could go to another item.
            if (isOfOtherProcess && result != null && !Value.NOTHING.equals(result))
                repeated.noteRecordedResult(path(key));
            return result;
        } finally {
            // A retry repeats the steps after a step of a new name, but not those after one more turn of a loop.
            // Without an edit, a new name is that of a further item.
            boolean isNewName = key.equals(name)
                    && use.map(found -> found.isInserted).orElse(true)
                    && replay.wasEditedBefore(scope.generation());
            firstOfGeneration.merge(scope.generation(), isNewName ? -1 : Math.min(position, NEW - 1), Math::min);
            scope.setGeneration(generationBefore(NEW));
        }
    }

    /** Notes that all further steps come after the step that has run in this other scope. */
    void follow(Scope beside) {
        firstOfGeneration.put(beside.generation(), -1);
        scope.follow(beside);
    }

    /** Ends the run if only the order tells this turn of a loop from an earlier one, whose result may belong to another item. */
    private void checkTurn(String name, Optional<TaskStep.Call> task) {
        replay.order.noteProcess(scope);
        if (replay.order.isSameProcess()) return;
        Optional<String> doubtful = repeated.next(name, task);
        if (doubtful.isPresent()) throw replay.stop(doubtful.get(), RepeatedSteps.PROBLEM);
    }

    /** Records output of the scope's own code. Output before a recorded step is left out, because the log has it. */
    public void print(String lines) {
        if (replay.isDry() || scope.recordedFollow || hasRecordedAhead()) return;
        scope.run.writer.append(new RunEvent.Printed(
                scope.path(), SecretMask.ofProcess().apply(lines), OptionalLong.of(scope.run.now())));
    }

    /** Whether the run takes the new branch at the mark of a change. */
    public boolean isPatched(String change) {
        String entry = StepPaths.entry(scope.round, "patched-" + StepPaths.checkName(change));
        return replay.isPatched(scope, entry, scope.recordedFollow || hasRecordedAhead());
    }

    /**
     * Call it when the code of the scope has ended. If it has left out recorded steps after it ran ahead of them, the run
     * ends: their effects could not be undone.
     */
    public void end(Optional<StepFailure> failure) {
        if (!hasRunAhead) return;
        if (hasUsedStandIn) scope.stop(); // its end says nothing about the real run
        Optional<Failure> missed = replay.missed(scope.path());
        if (missed.isEmpty()) return;
        throw scope.run.halt(failure.map(StepFailure::ending).orElse(new Ending.Failed(missed.get(), List.of())));
    }

    private void noteStandIn() {
        hasUsedStandIn = true;
        replay.reorder(scope.path());
    }

    private Optional<Use> choose(String name, Optional<TaskStep.Call> task) {
        Optional<Use> byNumber = byNumber(name);
        if (byNumber.isEmpty()) return byNumber;
        Use inOrder = byNumber.get();
        Predicate<Use> fits = use -> !use.isTaken && use.name.equals(name) && fits(use, task);
        Optional<RunEvent.Step> withValues = task.map(TaskStep.Call::identity)
                .filter(step -> !StepDifference.values(step).isEmpty());
        if (!isOutOfOrder && (fits.test(inOrder) || !counts(inOrder))) {
            if (inOrder.after.equals(previous)) return byNumber;
            if (withValues.isPresent()
                    && inOrder.task.flatMap(RunEvent.Step::arguments).isPresent()
                    && counts(inOrder)) isOutOfOrder = true;
            else notePredecessor(inOrder.key);
            return byNumber;
        }
        isOutOfOrder = true;
        List<Use> successors = recorded.after(previous);
        Optional<Use> found = successors.stream()
                .filter(fits)
                .findFirst()
                .or(() -> task.map(TaskStep.Call::identity)
                        .filter(step -> mayBeginTurn(name, step))
                        .flatMap(step -> recorded.findByValues(name, step, fits)))
                .or(() -> recorded.due().stream().filter(fits).findFirst())
                .or(() -> successors.stream()
                        .filter(use -> !use.isTaken && use.name.equals(name) && !counts(use))
                        .findFirst());
        if (found.isPresent()) return found;
        // A pause may begin each turn of a loop, and one that is over is as good as another.
        if (inOrder.isSleep && fits.test(inOrder) && !successors.isEmpty()) return byNumber;
        if (fits.test(inOrder) || !counts(inOrder)) return Optional.empty();
        if (!replay.mayReorder(scope.path())) return byNumber; // its check ends the run
        TaskStep.Call call = task.orElseThrow();
        var difference = new StepDifference(inOrder.task.orElseThrow(), call.identity());
        if (passedOver.add(inOrder))
            replay.passOver(
                    scope.path(),
                    Replay.difference(
                            path(inOrder.key),
                            difference.hasOtherValues()
                                    ? difference.ofValues(call.code())
                                    : "a task with another body stands in its place"));
        return Optional.empty();
    }

    /**
     * Whether a task may be found by its values alone. That is meant for the first task of a turn: a later one may have the
     * same values in each turn, and must not take the result of another. While turns are left, the first task of one is due.
     */
    private boolean mayBeginTurn(String name, RunEvent.Step task) {
        Stream<Use> due = recorded.due().stream().filter(use -> use.name.equals(name));
        if (StepDifference.values(task).isEmpty())
            return recorded.hasDistinctBodies(name) && due.findAny().isPresent();
        return replay.isBold()
                || !replay.mayReorder(scope.path())
                || due.anyMatch(use -> !replay.isUnedited()
                        || recorded.hasDistinctBodies(name)
                        || use.task
                                .filter(other -> other.codeHash() != task.codeHash())
                                .isEmpty());
    }

    private boolean fits(Use use, Optional<TaskStep.Call> task) {
        if (use.task.isEmpty() || task.isEmpty()) return true;
        var difference = new StepDifference(use.task.get(), task.get().identity());
        return (!difference.hasOtherValues() && (!difference.hasOtherCode() || mayBeEdit(use.name, difference)))
                || replay.isKeptByUser(path(use.key), Math.max(0, use.generation));
    }

    /** Whether other code may be an edit of the recorded body, and is not just another task of the same name. */
    private boolean mayBeEdit(String name, StepDifference difference) {
        RunEvent.Step task = difference.expected();
        return !replay.isUnedited()
                && (replay.isKnownEdit(difference)
                        || recorded.withValuesOf(name, task)
                                .allMatch(use -> new StepDifference(use.task.orElseThrow(), task).hasOtherCode()));
    }

    /** Whether the recorded step stays, and is not repeated by a retry. */
    private boolean counts(Use use) {
        return use.generation >= generationBefore(use.position);
    }

    /** The generation of the steps that came before this position in the recorded order. */
    private int generationBefore(int position) {
        int newest = 0;
        for (Map.Entry<Integer, Integer> first : firstOfGeneration.entrySet())
            if (first.getValue() < position) newest = Math.max(newest, first.getKey());
        return newest;
    }

    private boolean hasRecordedAhead() {
        return recorded.hasRequired()
                || recorded.firstUntaken().filter(this::counts).isPresent();
    }

    /** The recorded use of the name with the lowest number that is not taken. */
    private Optional<Use> byNumber(String name) {
        int highest = recorded.highestNumber(name);
        for (int number = lowestUnused.getOrDefault(name, 1); number <= highest; number++) {
            Optional<Use> use = recorded.find(key(name, number)).filter(found -> !found.isTaken);
            lowestUnused.put(name, number);
            if (use.isPresent()) return use;
            // A use without a record, such as a block without steps, leaves a gap in the numbers.
            if (!isOutOfOrder
                    && recorded.find(key(name, number)).isEmpty()
                    && number > highestNew.getOrDefault(name, 0)) break;
        }
        return Optional.empty();
    }

    private String newKey(String name) {
        int number =
                Math.max(highestNew.getOrDefault(name, 0) + 1, isOutOfOrder ? recorded.highestNumber(name) + 1 : 1);
        while (recorded.find(key(name, number)).isPresent()) number++;
        highestNew.put(name, number);
        return key(name, number);
    }

    private void take(Use use) {
        recorded.take(use);
        passedOver.remove(use);
        previous = use.key;
    }

    private void insert(String key) {
        if (hasRecordedAhead()) isOutOfOrder = true;
        if (!previous.equals(lastInLog)) notePredecessor(key);
        lastInLog = key;
        previous = key;
    }

    private void notePredecessor(String key) {
        LocalSteps.remember(scope, StepPaths.entry(scope.path(), RecordedSteps.AFTER + key), previous);
    }

    private String path(String key) {
        return StepPaths.child(scope.path(), key);
    }

    private static String key(String name, int number) {
        return number == 1 ? name : name + "#" + number;
    }
}
