package io.mobula.run.exec;

import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.reads.ReadCheck;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Decides whether the code of a run fits its history. A comparison, an upgrade and a continued run all use this check.
 *
 * <p>A run with a history is first replayed in a dry run, in which nothing begins. So a difference anywhere in the
 * history ends the run before its next effect. The real run then checks each step again.
 *
 * <p>Thread safety: any thread.
 */
public final class Replay {
    /** The entry with the version of the code that has last executed the run. */
    private static final String CODE = StepPaths.entry("", "code");
    /** The entry with the first generation whose retry has begun with other code than the run. */
    private static final String EDITED = StepPaths.entry("", "edited");
    /** The entry with the changes of code that the latest retry has accepted. Each line has a change and one of its steps. */
    private static final String ACCEPTED = StepPaths.entry("", "accepted");

    private static final String KEPT_RESULT =
            "Warning: the code of this step has changed, and the retry keeps its old result. To run it again, retry from this step\n";

    private static final String KEPT_DESPITE_FILES =
            ", and the retry keeps the old result of this step. To run it again, retry from this step";

    /**
     * The facts that a dry run passes on to the real run.
     *
     * @param stop why the run must not continue
     * @param reordered the scopes in which new steps come before recorded ones, which were all reached later
     * @param passedMarks the marks of changes that the run has passed with older code
     * @param acceptedCode the changes of code that a retry accepts, each with one of its steps
     * @param isBold see {@link RunHooks#isBold}
     */
    public record Findings(
            Optional<Failure> stop,
            Set<String> reordered,
            Set<String> passedMarks,
            Map<String, String> acceptedCode,
            boolean isBold) {
        public static final Findings NONE = new Findings(Optional.empty(), Set.of(), Set.of(), Map.of(), false);
    }

    /** Replays the run without effects. */
    public interface Rehearsal {
        Findings rehearse(Class<?> owner, RunProgram code);
    }

    final StandIns standIns;
    final OrderCheck order;

    private final LiveRun run;
    private final Optional<String> recordedCode;
    /** Whether a retry has been asked for, and no code has executed it yet. */
    private final boolean startsRetry;

    /** The changes of code that the retry before this execution has accepted. */
    private final Set<String> knownEdits = new TreeSet<>();

    private final Map<String, String> acceptedCode = new TreeMap<>();
    private final Set<String> reordered = ConcurrentHashMap.newKeySet();
    private final Set<String> passedMarks = ConcurrentHashMap.newKeySet();
    private final Map<String, Boolean> marks = new ConcurrentHashMap<>();
    /** The steps that the code must still reach, each with the difference that there is if it does not. */
    private final Map<String, Failure> expected = Collections.synchronizedMap(new LinkedHashMap<>());

    private final Set<String> added = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean codeIsNoted = new AtomicBoolean();
    private volatile String code = "";
    /** See {@link #EDITED}; empty if the run has had only the present code. */
    private volatile Optional<Integer> editedSince;

    private volatile boolean isBold;

    Replay(LiveRun run) {
        this.run = run;
        this.order = new OrderCheck(run);
        this.standIns = new StandIns(isDry() ? run.history.steps() : List.of());
        this.recordedCode =
                run.history.take(CODE).map(entry -> entry.began().step().detail());
        this.editedSince = run.history
                .take(EDITED)
                .map(entry -> Integer.valueOf(entry.began().step().detail()));
        Optional<RunEvent.Began> latest = run.history.take(ACCEPTED).map(StepHistory::began);
        latest.ifPresent(entry -> knownEdits.addAll(readAccepted(entry).keySet()));
        Optional<RunEvent.Began> accepted = latest.filter(entry -> entry.generation() == run.generation);
        accepted.ifPresent(entry -> acceptedCode.putAll(readAccepted(entry)));
        this.startsRetry = run.generation > 0 && accepted.isEmpty();
    }

    private static Map<String, String> readAccepted(RunEvent.Began entry) {
        return entry.step()
                .detail()
                .lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    }

    /** The steps whose code has changed and whose results the latest retry has kept, without the numbers of items. */
    public static List<String> changedSteps(List<StepHistory> history) {
        return history.stream()
                .filter(entry -> entry.path().equals(ACCEPTED))
                .flatMap(entry -> readAccepted(entry.began()).values().stream())
                .map(StepPaths::label)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the code of this generation has passed its check, so that {@link #changedSteps} is about it. */
    public static boolean hasChecked(List<StepHistory> history, int generation) {
        return history.stream()
                .anyMatch(
                        entry -> entry.path().equals(ACCEPTED) && entry.began().generation() == generation);
    }

    /** Checks the code against the history, and ends the run if it does not fit. Call it before the first step. */
    void begin(Scope root, RunProgram program, Rehearsal rehearsal) {
        code = program.version();
        if (editedSince.isEmpty() && !hasSameCode() && !run.history.isEmpty())
            editedSince = Optional.of(startsRetry ? run.generation : run.generation + 1);
        Findings found = run.history.isEmpty() ? Findings.NONE : rehearsal.rehearse(root.program, program);
        run.checkAlive();
        if (found.stop().isPresent()) throw run.halt(found.stop().get());
        isBold = found.isBold() || run.hooks().isBold();
        reordered.addAll(found.reordered());
        passedMarks.addAll(found.passedMarks());
        if (startsRetry) accept(root, found.acceptedCode());
    }

    /** Records the version of the code, which only runs with plain code need. */
    void noteCode(Scope scope) {
        if (hasSameCode() || codeIsNoted.getAndSet(true)) return;
        editedSince.ifPresent(generation -> LocalSteps.remember(scope, EDITED, generation.toString()));
        LocalSteps.remember(scope, CODE, code);
    }

    /** Whether all steps were recorded by the present code. */
    boolean isUnedited() {
        return editedSince.isEmpty();
    }

    /** Whether the code had been edited when this generation began. */
    boolean wasEditedBefore(int generation) {
        return editedSince.filter(first -> first <= generation).isPresent();
    }

    boolean isKnownEdit(StepDifference difference) {
        return knownEdits.contains(difference.codeChange());
    }

    boolean hasSameCode() {
        return !code.isEmpty() && recordedCode.filter(code::equals).isPresent();
    }

    boolean isBold() {
        return isBold;
    }

    boolean isDry() {
        return run.hooks().isDryRun();
    }

    /**
     * Ends the run unless the recorded step may stand for the expected one. Returns false if the step starts anew.
     *
     * @param body empty for a step without one
     */
    boolean check(Scope scope, StepHistory step, RunEvent.Step expected, Optional<TaskCode> body) {
        var difference = new StepDifference(step.began().step(), expected);
        Optional<String> change =
                difference.ofBody(() -> body.map(TaskCode::factNames).orElse(FactNames.UNKNOWN));
        Optional<String> otherFiles = change.isEmpty() ? changedReads(step, body) : Optional.empty();
        run.hooks().reachedRecordedStep(step, expected, change.or(() -> otherFiles));
        if (!isDry())
            otherFiles
                    .flatMap(why -> run.warnings.event(step.path(), why + KEPT_DESPITE_FILES))
                    .ifPresent(run.writer::append);
        reached(step.path());
        boolean isBeforeRetry = step.began().generation() < run.generation;
        Optional<String> otherKind = difference.ofKind();
        if (otherKind.isPresent()) {
            if (isBeforeRetry) return false;
            throw stop(step.path(), otherKind.get());
        }
        if (difference.hasOtherValues()
                && !isKeptByUser(step.path(), step.began().generation()))
            throw stop(step.path(), difference.ofValues(body.orElseThrow()));
        // The next attempt of an unfinished step runs the new code.
        boolean hasOutcome = step.hasEnded()
                && step.failure()
                        .filter(why -> why.reason() == Failure.Reason.CANCELLED)
                        .isEmpty();
        if (!hasOutcome || !difference.hasOtherCode() || run.hooks().keepsResultsOfChangedCode()) return true;
        if (isBeforeRetry && accepts(scope, difference.codeChange(), step.path())) return true;
        throw stop(step.path(), change.orElseThrow() + " since it " + (step.hasSucceeded() ? "succeeded" : "failed"));
    }

    /** Says which files of a finished step have changed. Only the start of a retry looks, and it keeps the result. */
    private Optional<String> changedReads(StepHistory step, Optional<TaskCode> body) {
        List<StepReads.Read> inputs = TaskReads.of(step).orElse(StepReads.NONE).inputs();
        if (!startsRetry || inputs.isEmpty() || body.isEmpty()) return Optional.empty();
        List<String> changes =
                new ReadCheck(run.services.storage()).changes(inputs, body.get().projectDigests());
        return changes.isEmpty() ? Optional.empty() : Optional.of(StoredFingerprint.sentence(changes));
    }

    /** Whether a retry since this generation has named the step as one whose result stays. */
    boolean isKeptByUser(String path, int generation) {
        return run.restarts.stream()
                .skip(generation)
                .flatMap(restart -> restart.kept().stream())
                .anyMatch(step -> StepPaths.selects(step, path));
    }

    private synchronized boolean accepts(Scope scope, String change, String path) {
        if (startsRetry && !acceptedCode.containsKey(change)) accept(scope, Map.of(change, path));
        return acceptedCode.containsKey(change);
    }

    private synchronized void accept(Scope scope, Map<String, String> changes) {
        acceptedCode.putAll(changes);
        for (String path : new TreeSet<>(changes.values())) run.writer.append(new RunEvent.Printed(path, KEPT_RESULT));
        String lines = acceptedCode.entrySet().stream()
                .map(change -> change.getKey() + " " + change.getValue())
                .collect(Collectors.joining("\n"));
        LocalSteps.remember(scope, ACCEPTED, lines);
    }

    /**
     * Whether new steps of this scope may come before recorded ones. A dry run tries that if no edit can be the reason,
     * or if the user has asked for a retry. The real run does it where the dry run has then reached all recorded steps.
     */
    boolean mayReorder(String scope) {
        return isDry() ? hasSameCode() || startsRetry : reordered.contains(scope);
    }

    /** Notes that a new step comes before recorded steps of this scope. */
    void reorder(String scope) {
        if (hasSameCode()) reordered.add(scope);
    }

    /** Notes that a recorded step does not fit the step in its place. It must be reached later. */
    void passOver(String scope, Failure difference) {
        reordered.add(scope);
        expected.putIfAbsent(difference.step(), difference);
    }

    /** Makes it a difference if the dry run stops before it calls {@link #reached} for this path. */
    void expect(String path, String otherwise) {
        expected.put(path, difference(path, otherwise));
    }

    void reached(String path) {
        expected.remove(path);
    }

    /** Notes a step without a record that a dry run has reached. */
    void add(String path) {
        if (isDry()) added.add(path);
    }

    public boolean hasUsedStandIns() {
        return standIns.wereUsed();
    }

    /** The new steps that a dry run has reached, sorted. */
    public List<String> added() {
        return added.stream().sorted().toList();
    }

    /**
     * Whether the run takes the new branch at the mark of a change. The first answer is recorded, and holds for the whole
     * run or round.
     */
    boolean isPatched(Scope scope, String entry, boolean isPassed) {
        if (isPassed) passedMarks.add(entry);
        Optional<Boolean> recorded = Optional.ofNullable(marks.computeIfAbsent(
                entry,
                _ -> LocalSteps.recall(scope, entry).map(Boolean::valueOf).orElse(null)));
        // A thread of the dry run may come here before another has shown that the mark was passed.
        if (isDry()) return recorded.orElse(!passedMarks.contains(entry));
        return marks.computeIfAbsent(entry, _ -> {
            boolean isNew = !passedMarks.contains(entry);
            LocalSteps.remember(scope, entry, Boolean.toString(isNew));
            return isNew;
        });
    }

    /** Drops the marks of a finished round. */
    void forgetMarks(String round) {
        marks.keySet().removeIf(entry -> StepPaths.isWithin(entry, round));
    }

    /**
     * The first recorded step within the scope that has not been reached. Steps from before the latest retry count only
     * if another step stands in their place, because the retry may have taken another way.
     */
    Optional<Failure> missed(String scope) {
        Optional<Failure> replaced = List.copyOf(expected.values()).stream()
                .filter(step -> StepPaths.isWithin(step.step(), scope))
                .findFirst();
        String instead = added.isEmpty() ? "" : "; it reaches the new step " + added().getFirst();
        return replaced.or(() -> run.history.entriesIn(scope).stream()
                .filter(entry -> entry.generation() == run.generation
                        && entry.isOfUser()
                        && !run.history.isInFinishedRound(entry.path()))
                .findFirst()
                .map(entry -> difference(entry.path(), "the code does not reach this recorded step" + instead)));
    }

    /** The findings of a dry run that has become idle, with the ending that it has reached. */
    public synchronized Findings findings(Optional<Ending> ending) {
        Optional<Failure> failure = ending.flatMap(
                end -> end instanceof Ending.Failed failed ? Optional.of(failed.failure()) : Optional.empty());
        // A failure that keeps the code from reaching a recorded step says more than the name of that step.
        Optional<Failure> stop = failure.filter(why -> why.reason() == Failure.Reason.CODE_CHANGED)
                .or(() -> missed("")
                        .map(step -> failure.filter(why -> !why.thrown().equals(Failure.Thrown.NONE)
                                        && (why.step().isEmpty() || run.isHalted()))
                                .orElse(step)));
        return new Findings(stop, Set.copyOf(reordered), Set.copyOf(passedMarks), Map.copyOf(acceptedCode), isBold);
    }

    /** Ends the run without undoing anything. Returns the error that ends the calling thread. */
    RunStopped stop(String path, String why) {
        return run.halt(difference(path, why));
    }

    static Failure difference(String path, String why) {
        return new Failure(path, Failure.Reason.CODE_CHANGED, why);
    }
}
