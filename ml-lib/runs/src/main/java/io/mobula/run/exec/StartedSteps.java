package io.mobula.run.exec;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The steps that run beside the plain code which has started them. Thread safety: the thread of that code. */
public final class StartedSteps {
    private final Set<Started<?>> notAwaited = new LinkedHashSet<>(0);

    /** One step with its own thread. */
    public final class Started<T extends @Nullable Object> {
        private final StepSequence sequence;
        private final EarlierWork starter;
        private final Scope own;
        private final String path;
        private final CompletableFuture<Supplier<T>> outcome = new CompletableFuture<>();

        private Started(StepSequence sequence, Scope scope, String path) {
            this.sequence = sequence;
            this.starter = scope.earlierWork();
            this.own = scope.fork();
            this.path = path;
        }

        private void run(BiFunction<Scope, String, T> step) {
            try {
                T result = step.apply(own, path);
                outcome.complete(() -> result);
            } catch (StepFailure failure) {
                outcome.complete(() -> {
                    throw failure;
                });
            }
        }

        public String path() {
            return path;
        }

        /** Throws the step's {@link StepFailure}. A retry that repeats the step also repeats all steps after this call. */
        public T await() {
            Supplier<T> ended = own.join(outcome);
            if (notAwaited.remove(this)) starter.add(own.earlierWork());
            sequence.follow(own);
            return ended.get();
        }
    }

    /** Gives the step the next path of its name, and starts it. */
    public <T extends @Nullable Object> Started<T> start(
            StepSequence sequence, String name, BiFunction<Scope, String, T> step) {
        return sequence.next(name, Optional.empty(), (scope, path) -> {
            // The threads write in any order, and a replay needs the order of the starts.
            String entry = path + "!started";
            if (LocalSteps.recall(scope, entry).isEmpty() && !scope.cancellation.isCancelled())
                LocalSteps.remember(scope, entry, "");
            var started = new Started<T>(sequence, scope, path);
            notAwaited.add(started);
            scope.spawn(() -> started.run(step));
            return started;
        });
    }

    /** Runs the code, and then waits for the steps for which it has not waited. Their failures count as its own. */
    public <T extends @Nullable Object> T around(String scope, Supplier<T> code) {
        var failures = new ArrayList<StepFailure>(0);
        try {
            T result = code.get();
            awaitAll(failures);
            if (failures.isEmpty()) return result;
        } catch (StepFailure failure) {
            failures.add(failure);
            awaitAll(failures);
        }
        throw failures.size() == 1 ? failures.getFirst() : StepFailure.combine(scope, failures);
    }

    private void awaitAll(List<StepFailure> failures) {
        for (Started<?> step : List.copyOf(notAwaited)) {
            try {
                var _ = step.await();
            } catch (StepFailure failure) {
                failures.add(failure);
            }
        }
    }
}
