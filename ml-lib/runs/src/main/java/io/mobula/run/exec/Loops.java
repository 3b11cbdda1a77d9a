package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Runs loops, in which each round gets the result of the previous round. A finished round is final: it is neither
 * run again nor undone.
 */
public final class Loops {
    private Loops() {}

    /** Runs rounds until the carried value is enough or {@code atMost} rounds have run, and returns that value. */
    public static Value run(
            Scope scope, Value first, long atMost, Predicate<Value> enough, BiFunction<Scope, Value, Value> round) {
        LiveRun run = scope.run;

        RunEvent.Rounds done = run.history
                .takeRounds(scope.path())
                .filter(rounds -> scope.isCurrent(rounds.generation()))
                .orElse(new RunEvent.Rounds(scope.path(), 0, 0, first));
        checkFirst(scope, first, done);
        // A new decider does not replay finished rounds, so the keys in a round must not depend on earlier rounds.
        Scope beforeRounds = scope.withOwnWork();
        if (run.replay.isDry() && !run.replay.hasSameCode())
            replayFinishedRounds(scope.withOwnWork(), first, done, atMost, enough, round);
        scope.follow(done.generation());
        if (done.count() > 0) scope.earlierWork().addUnknown();
        while (done.count() < atMost && !enough.test(done.carried())) {
            String path = StepPaths.item(scope.path(), done.count());
            if (!run.history.has(path)) scope.checkNotCancelled(path);
            // A loop that a retry starts again must not count its new rounds as finished.
            if (done.count() == 0 && run.generation > 0) run.writer.append(done);
            Scope own = beforeRounds.withOwnWork();
            Value result;
            try {
                result = runRound(own, path, done.carried(), round);
            } finally {
                scope.earlierWork().add(own.earlierWork(), done.count());
            }
            done = new RunEvent.Rounds(scope.path(), done.count() + 1, run.generation, result);
            scope.follow(run.generation);
            scope.join(run.writer.commit(done));
        }
        return done.carried();
    }

    private static Value runRound(Scope loop, String path, Value carried, BiFunction<Scope, Value, Value> round) {
        Scope own = loop.withOwnUndos();
        own.round = path;
        Value result = own.nested(path, inner -> standalone(inner, round.apply(inner, carried)));
        loop.run.replay.forgetMarks(path);
        return result;
    }

    /** Ends the run if the finished rounds have begun with another value. */
    private static void checkFirst(Scope scope, Value first, RunEvent.Rounds done) {
        String entry = StepPaths.firstValue(scope.path());
        String digest = Long.toHexString(scope.digest(first, false).contents());
        Optional<String> recorded = LocalSteps.recall(scope, entry);
        if (recorded.filter(digest::equals).isPresent() || (recorded.isEmpty() && done.count() > 0)) return;
        if (done.count() > 0 && !scope.run.replay.isKeptByUser(scope.path(), done.generation()))
            throw scope.run.replay.stop(
                    scope.path(), "its first value differs from the one with which the loop has run");
        if (!scope.cancellation.isCancelled()) LocalSteps.remember(scope, entry, digest);
    }

    /** Checks changed code against the finished rounds, as long as the log has their steps and no retry has mixed them. */
    private static void replayFinishedRounds(
            Scope scope,
            Value first,
            RunEvent.Rounds done,
            long atMost,
            Predicate<Value> enough,
            BiFunction<Scope, Value, Value> round) {
        if (done.count() == 0 || scope.run.generation > 0 || !scope.run.history.has(StepPaths.item(scope.path(), 0)))
            return;
        scope.run.replay.expect(scope.path(), "the code takes another way through its finished rounds");
        Scope finished = scope.at(scope.path());
        finished.recordedFollow = true;
        Value carried = first;
        for (long index = 0; index < done.count(); index++) {
            String path = StepPaths.item(scope.path(), index);
            if (index >= atMost || enough.test(carried))
                throw scope.run.replay.stop(path, "the code does not reach this recorded round");
            carried = runRound(finished, path, carried, round);
        }
        if (scope.digest(carried, true).contents()
                != scope.digest(done.carried(), true).contents())
            throw scope.run.replay.stop(scope.path(), "the code makes another value from its finished rounds");
        scope.run.replay.reached(scope.path());
    }

    /**
     * Makes a round's result independent of the files of its steps, which are deleted with the round. Only a gathered
     * list needs a copy.
     */
    private static Value standalone(Scope round, Value value) {
        return value.isList() ? round.save(round.load(value), "the result of " + round.path()) : value;
    }
}
