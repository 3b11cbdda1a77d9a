package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Runs loops, in which each round gets the result of the previous round. A finished round is final: it is neither
 * replayed nor undone.
 */
public final class Loops {
    private Loops() {}

    /** Runs rounds until the carried value is enough or {@code atMost} rounds have run, and returns that value. */
    public static Value run(
            Scope scope, Value first, long atMost, Predicate<Value> enough, BiFunction<Scope, Value, Value> round) {
        LiveRun run = scope.run;
        run.hooks().reachedLoop(scope.path());
        RunEvent.Rounds done = run.history
                .rounds(scope.path())
                .filter(rounds -> scope.isCurrent(rounds.generation()))
                .orElse(new RunEvent.Rounds(scope.path(), 0, 0, first));
        scope.follow(done.generation());
        while (done.count() < atMost && !enough.test(done.carried())) {
            String path = StepPaths.item(scope.path(), done.count());
            if (!run.history.has(path)) scope.checkNotCancelled(path);
            // A loop that a retry starts again must not count its new rounds as finished.
            if (done.count() == 0 && run.generation > 0) run.writer.append(done);
            Value carried = done.carried();
            Value result = scope.withOwnUndos().nested(path, inner -> standalone(inner, round.apply(inner, carried)));
            done = new RunEvent.Rounds(scope.path(), done.count() + 1, run.generation, result);
            scope.follow(run.generation);
            scope.join(run.writer.commit(done));
        }
        return done.carried();
    }

    /**
     * Makes a round's result independent of the files of its steps, which are deleted with the round. Only a gathered
     * list needs a copy.
     */
    private static Value standalone(Scope round, Value value) {
        return value.isList() ? round.save(round.load(value), "the result of " + round.path()) : value;
    }
}
