package io.mobula.run.exec;

import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Time limits and pool slots around steps. Each has an entry of its own in the history, so it survives the decider. */
final class Guards {
    private Guards() {}

    /** Applies the deadline and the pool of a policy. The wait for the pool counts against the deadline. */
    static <T extends @Nullable Object> T around(Scope scope, Policy policy, Function<Scope, T> body) {
        return limit(
                scope,
                "!deadline",
                policy.deadline(),
                inner -> policy.pool().isEmpty()
                        ? body.apply(inner)
                        : PoolGuard.around(inner, inner.path(), policy.pool().get(), body));
    }

    /** Cancels the body when the time is up. */
    static <T extends @Nullable Object> T limit(
            Scope scope, String suffix, Optional<Duration> limit, Function<Scope, T> body) {
        if (limit.isEmpty()) return body.apply(scope);
        String path = scope.path() + suffix;
        if (onlyReplays(scope, path)) return body.apply(scope);
        StepHistory entry = scope.open(
                path,
                RunEvent.Step.until(
                        StepKind.LIMIT, scope.run.now() + limit.get().toMillis()));
        if (entry.hasSucceeded()) return body.apply(scope);

        var cancellation = new Cancellation();
        CompletableFuture<Boolean> timer = entry.hasEnded()
                ? CompletableFuture.completedFuture(true)
                : scope.run
                        .services
                        .timers()
                        .at(entry.began().step().endMillis().orElseThrow());
        CompletableFuture<Void> expired = timer.thenRun(() -> {
            if (!entry.hasEnded()) scope.fail(Failure.timedOut(path, limit.get()));
            cancellation.cancel();
        });
        try {
            return cancellation.within(scope.cancellation, () -> body.apply(scope.with(cancellation)));
        } catch (StepFailure failure) {
            if (timer.cancel(false)) throw failure;
            var timedOut =
                    new StepFailure(new Ending.Failed(Failure.timedOut(scope.path(), limit.get()), List.of(path)));
            throw StepFailure.combine(scope.path(), List.of(timedOut, failure));
        } finally {
            if (timer.cancel(false)) scope.run.writer.append(scope.success(path, Value.NOTHING));
            else expired.join();
        }
    }

    /**
     * Whether the scope only replays recorded steps. A cancelled scope starts nothing and needs no guard, but its
     * finished steps must be replayed to be undone.
     */
    static boolean onlyReplays(Scope scope, String guard) {
        return scope.cancellation.isCancelled() && !scope.run.history.has(guard);
    }
}
