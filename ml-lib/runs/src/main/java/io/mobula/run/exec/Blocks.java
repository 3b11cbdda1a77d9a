package io.mobula.run.exec;

import io.mobula.api.Retry;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies policies and handlers to several steps together. */
public final class Blocks {
    private Blocks() {}

    /** Runs the body under this path. A retry undoes its steps, and then runs all of them again under a new path. */
    public static <T extends @Nullable Object> T run(Scope scope, String path, Policy policy, Function<Scope, T> body) {
        return Guards.around(within(scope.at(path), policy), policy, guarded -> attempts(guarded, policy, body));
    }

    /** Runs the steps of a whole workflow with the pool and the options of the policy. Their paths do not change. */
    public static <T extends @Nullable Object> T workflow(Scope scope, Policy policy, Function<Scope, T> body) {
        Scope own = within(scope, policy);
        if (policy.pool().isEmpty()) return body.apply(own);
        return PoolGuard.around(
                own, own.path() + "!run", policy.pool().get(), inner -> inner.nested(inner.path(), body));
    }

    /** The scopes further out hear of a failure only at the end, if the policy has its own answer to it. */
    private static Scope within(Scope scope, Policy policy) {
        Scope own = scope.with(policy.tasks());
        return policy.retry().isPresent() || policy.tasks().afterFailure().isPresent()
                ? FailureGuard.unwatched(own)
                : own;
    }

    /**
     * Runs the block at this path, and then its handlers, even after a cancel. The block's failure stays.
     *
     * @param onFailure not called for a cancel
     * @param andFinally gets the failure of the block, which may be a cancel
     */
    public static <T extends @Nullable Object> T handle(
            Scope scope,
            String path,
            Supplier<T> block,
            BiConsumer<Scope, Failure> onFailure,
            BiConsumer<Scope, Optional<Failure>> andFinally) {
        // A block that a failure elsewhere keeps from starting has nothing to clean up.
        if (scope.cancellation.isAfterFailure() && !scope.run.history.has(path)) scope.checkNotCancelled(path);
        var failures = new ArrayList<StepFailure>();
        var result = new ArrayList<T>(1); // empty if the block has failed; an Optional cannot hold null
        try {
            result.add(block.get());
        } catch (StepFailure failure) {
            failures.add(failure);
            if (!failure.isCancel())
                cleanUp(scope, path + "!onFailure", inner -> onFailure.accept(inner, failure.failure()), failures);
        }
        Optional<Failure> end = failures.stream().findFirst().map(StepFailure::failure);
        cleanUp(scope, path + "!finally", inner -> andFinally.accept(inner, end), failures);
        if (!failures.isEmpty()) throw StepFailure.combine(path, failures);
        return result.getFirst();
    }

    /**
     * Makes the steps of a handler depend on the end of its block. They then run again if a retry of the run ends the
     * block in another way, even if it repeats none of the block's steps.
     */
    public static void followEnd(Scope handler, String end) {
        String entry = handler.path() + "!ended";
        Optional<RunEvent.Began> same = handler.run
                .history
                .take(entry)
                .map(StepHistory::began)
                .filter(began -> began.step().detail().equals(end));
        if (same.isEmpty()) LocalSteps.remember(handler, entry, end);
        handler.follow(same.map(RunEvent.Began::generation).orElse(handler.run.generation));
    }

    private static void cleanUp(Scope scope, String path, Consumer<Scope> handler, List<StepFailure> failures) {
        Scope own = scope.forCleanup().at(path).withOwnWork();
        own.earlierWork().waitFor(scope.earlierWork());
        try {
            handler.accept(FailureGuard.unwatched(own));
        } catch (StepFailure failure) {
            failures.add(failure);
        }
        scope.earlierWork().add(own.earlierWork());
    }

    private static <T extends @Nullable Object> T attempts(Scope scope, Policy policy, Function<Scope, T> body) {
        Retry rule = policy.retry().orElseGet(Retry::none);
        boolean timed = rule.atMost().isPresent();
        long firstMillis = timed ? LocalSteps.number(scope, scope.path() + "!began", scope.run.now()) : 0;
        var failures = new ArrayList<StepFailure>();
        Scope beforeAttempts = scope.withOwnWork(); // a further attempt reuses the cached results of the first
        for (int attempt = 1; ; attempt++) {
            String path = attempt == 1 ? scope.path() : scope.path() + "~" + attempt;
            Scope own = beforeAttempts.withOwnWork();
            try {
                return own.nested(path, inner -> Guards.limit(inner, "!timeout", policy.timeout(), body));
            } catch (StepFailure failure) {
                if (failure.isCancel()) throw failure;
                failures.add(failure);
                long elapsed = timed ? LocalSteps.number(scope, path + "!failed", scope.run.now()) - firstMillis : 0;
                double random =
                        new SplittableRandom(Objects.hash(scope.run.id, path)).nextDouble(); // the same in a replay
                Duration pause = Retries.pause(rule, failure.failure(), attempt, Duration.ofMillis(elapsed), random)
                        .orElseThrow(() -> StepFailure.combine(scope.path(), failures.reversed()));
                LocalSteps.sleep(
                        scope, StepPaths.retryPause(path), scope.run.hooks().retryPause(pause));
            } finally {
                scope.earlierWork().add(own.earlierWork());
            }
        }
    }
}
