package io.mobula.run.exec;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Steps that the decider carries out itself: pauses, waits for signals, and values that must not change in a replay. */
public final class LocalSteps {
    /** The reason of a step that plain code has asked for while a cancel passed through it. */
    public static final String AFTER_CANCEL =
            "no step starts after a cancel, not even in a Java finally. Use w.block(name).andFinally(…) for cleanup";

    private static final int MAX_QUESTION_CHARS = 2_000;

    private LocalSteps() {}

    /** Records the question of the wait at the scope's path. */
    public static void ask(Scope scope, String question) {
        if (question.length() > MAX_QUESTION_CHARS)
            throw new IllegalArgumentException("The question has " + question.length() + " characters: it may have "
                    + MAX_QUESTION_CHARS + ". Give a link to the details");
        String path = StepPaths.signalQuestion(scope.path());
        String shown = SecretMask.ofProcess().apply(question);
        if (recall(scope, path).filter(shown::equals).isEmpty()) remember(scope, path, shown);
    }

    public static void sleep(Scope scope, String path, Duration time) {
        sleepUntil(scope, path, scope.run.now() + time.toMillis());
    }

    /** A sleep that has begun keeps its recorded end. */
    public static void sleepUntil(Scope scope, String path, long endMillis) {
        StepHistory step = scope.open(path, RunEvent.Step.until(StepKind.SLEEP, endMillis));
        if (step.hasEnded()) Scope.result(step);
        else if (scope.lookAhead != null) scope.run.replay.standIns.pass(scope);
        else if (scope.awaitTime(step.began().step().endMillis().orElseThrow()))
            scope.run.writer.append(scope.success(path, Value.NOTHING));
        else throw scope.fail(Failure.cancelled(path));
    }

    /** Returns the number that was recorded at this path, or records this one. */
    public static long number(Scope scope, String path, long fresh) {
        StepHistory step = scope.open(path, StepKind.VALUE, Long.toString(fresh));
        if (!step.hasEnded() && scope.lookAhead != null) scope.run.replay.standIns.pass(scope);
        else if (!step.hasEnded()) scope.run.writer.append(scope.success(path, Value.NOTHING));
        return Long.parseLong(step.began().step().detail());
    }

    /** Whether the step at this path, within the scope, has a record that still counts. */
    public static boolean hasBegun(Scope scope, String path) {
        return hasRecord(scope, path, scope::isCurrent);
    }

    /** Whether the step at this path, within the scope, has begun since the latest retry of the run. */
    public static boolean hasBegunSinceRetry(Scope scope, String path) {
        return hasRecord(scope, path, generation -> generation == scope.run.generation);
    }

    /** Whether the step at this path has a record of a skip that still counts. */
    public static boolean wasSkipped(Scope scope, String path) {
        return scope.run
                .history
                .findNotUndone(path)
                .filter(step -> step.kind() == StepKind.SKIPPED
                        && scope.isCurrent(step.began().generation()))
                .isPresent();
    }

    private static boolean hasRecord(Scope scope, String path, IntPredicate ofGeneration) {
        return scope.run.history.has(path)
                && scope.run.history.entriesIn(scope.path()).stream()
                        .anyMatch(entry -> StepPaths.isWithin(entry.path(), path)
                                && entry.isKept()
                                && entry.isOfUser()
                                && ofGeneration.test(entry.generation()));
    }

    /** Records, for people only, that a step of a graph does not run. */
    public static void skip(Scope scope, String path, String why) {
        skip(scope, path, RunEvent.Step.local(StepKind.SKIPPED, why));
    }

    static void skip(Scope scope, String path, RunEvent.Step skipped) {
        scope.run.hooks().preview().ifPresent(notes -> notes.leftOut().put(path, skipped.detail()));
        if (scope.run
                .history
                .take(path)
                .filter(step -> step.began().step().withRepeats(0).equals(skipped))
                .isEmpty()) record(scope, path, skipped);
    }

    /** Records the outcome of a race between threads, so that a replay can {@link #recall} it. */
    public static void remember(Scope scope, String path, String outcome) {
        record(scope, path, RunEvent.Step.local(StepKind.VALUE, outcome));
    }

    public static Optional<String> recall(Scope scope, String path) {
        return scope.run.history.take(path).map(step -> step.began().step().detail());
    }

    static void record(Scope scope, String path, RunEvent.Step step) {
        scope.run.writer.append(entry(scope, path, step).toArray(RunEvent[]::new));
    }

    /** The events of an entry that ends as it begins. */
    static List<RunEvent> entry(Scope scope, String path, RunEvent.Step step) {
        LiveRun run = scope.run;
        return List.of(
                new RunEvent.Began(path, step, run.generation, 1, run.now()), scope.success(path, Value.NOTHING));
    }

    /**
     * Waits for the next signal of this name. Returns its payload, or {@link Value#NOTHING} if the time is up first.
     *
     * @param accept gives the payload of a signal, or throws {@link IllegalArgumentException} to refuse it
     */
    public static Value signal(
            Scope scope, String path, String name, Optional<Duration> atMost, Function<RunCommand.Send, Value> accept) {
        LiveRun run = scope.run;
        StepHistory step = scope.open(path, StepKind.SIGNAL, name);
        if (step.hasEnded()) return Scope.result(step);
        // A signal that was meant for a later, recorded step would go to this one.
        if (scope.lookAhead != null) scope.stop();
        CompletableFuture<Boolean> timer = atMost.map(
                        time -> run.services.timers().at(step.firstMillis() + time.toMillis()))
                .orElseGet(CompletableFuture::new);
        var hasRefused = new AtomicBoolean();
        try {
            while (scope.await(CompletableFuture.anyOf(run.signals.arrival(name), timer))) {
                Optional<Value> payload =
                        run.signals.take(name, delivery -> receive(scope, path, delivery, accept, hasRefused));
                if (payload.isPresent()) return payload.get();
                if (timer.isDone() && !run.signals.arrival(name).isDone()) {
                    run.writer.append(scope.success(path, Value.NOTHING));
                    return Value.NOTHING;
                }
            }
            throw scope.fail(Failure.cancelled(path));
        } finally {
            timer.complete(false);
            if (hasRefused.get()) run.note("");
        }
    }

    private static Optional<Value> receive(
            Scope scope,
            String path,
            SignalInbox.Delivery delivery,
            Function<RunCommand.Send, Value> accept,
            AtomicBoolean hasRefused) {
        Function<String, RunEvent> taken =
                problem -> new RunEvent.SignalTaken(path, delivery.signal().name(), delivery.number(), problem);
        try {
            Value payload = accept.apply(delivery.signal());
            scope.run.writer.append(taken.apply(""), scope.success(path, payload));
            return Optional.of(payload);
        } catch (IllegalArgumentException refused) {
            scope.run.writer.append(taken.apply(String.valueOf(refused.getMessage())));
            scope.run.note("step " + path + " has refused a signal, and waits for another: " + refused.getMessage());
            hasRefused.set(true);
            return Optional.empty();
        }
    }
}
