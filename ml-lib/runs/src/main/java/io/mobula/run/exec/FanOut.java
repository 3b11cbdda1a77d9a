package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the same steps for many items at the same time.
 *
 * @param concurrency how many items may be under way at once
 * @param minSuccess the share of the items that must succeed
 */
public record FanOut(int concurrency, double minSuccess) {
    public static final FanOut DEFAULT = new FanOut(1_024, 1);

    /** In a dry run each unfinished item blocks its worker, and others must reach the recorded items behind it. */
    private static final long SPARE_DRY_WORKERS = 1_024;

    public FanOut {
        if (concurrency < 1)
            throw new IllegalArgumentException(
                    "The concurrency of a map is " + concurrency + ": it must be at least 1");
        if (!(minSuccess >= 0 && minSuccess <= 1))
            throw new IllegalArgumentException("minSuccess is " + minSuccess + ": it must be a share from 0 to 1");
    }

    /**
     * Whether the map in this scope keeps the places of skipped items in its result. A map that has
     * begun without the entry for that does not (ADR 101), because the later steps of its run may have used the shorter list.
     */
    public static boolean keepsSkippedItems(Scope scope) {
        String entry = scope.path() + "!gaps";
        if (LocalSteps.recall(scope, entry).isPresent()) return true;
        if (scope.run.history.has(StepPaths.item(scope.path(), 0))) return false;
        if (!scope.cancellation.isCancelled()) LocalSteps.remember(scope, entry, "");
        return true;
    }

    /** Whether the first item of the map in this scope has recorded steps that still count. */
    public static boolean hasBegun(Scope scope) {
        String first = StepPaths.item(scope.path(), 0);
        return LocalSteps.hasBegun(scope.at(first), first);
    }

    /**
     * Returns the results of the items that have succeeded, in the order of the items. When too many have failed, the
     * scope's {@link FailureGuard.Mode} applies. Without one, no more items start, and those under way run to their end.
     */
    public <T extends @Nullable Object> List<T> run(Scope scope, int count, BiFunction<Scope, Integer, T> item) {
        return FailureGuard.around(scope, guard -> run(guard, count, item));
    }

    /**
     * Like {@link #run(Scope, int, BiFunction)}, for a list that may have another order in a replay. Each item keeps the
     * path under which it was recorded.
     *
     * @param digests identifies the item at each position
     */
    public <T extends @Nullable Object> List<T> run(Scope scope, long[] digests, BiFunction<Scope, Integer, T> item) {
        record Placed<T extends @Nullable Object>(int position, T result) {}
        int[] positions = ItemOrder.of(scope, digests);
        return run(
                        scope,
                        digests.length,
                        (inner, number) -> new Placed<>(positions[number], item.apply(inner, positions[number])))
                .stream()
                .sorted(Comparator.comparingInt(Placed::position))
                .map(Placed::result)
                .toList();
    }

    private <T extends @Nullable Object> List<T> run(
            FailureGuard guard, int count, BiFunction<Scope, Integer, T> item) {
        Scope scope = guard.scope();
        boolean runsAllItems = scope.options.afterFailure().equals(Optional.of(FailureGuard.Mode.CONTINUE));
        int allowedFailures = count - (int) Math.ceil(minSuccess * count - 1e-9);
        var items = new Items<>(guard, count, allowedFailures, item);
        Optional<PreviewNotes> preview = scope.run.hooks().preview();
        preview.ifPresent(notes -> notes.noteItems(scope.path(), items.taken));
        boolean isRecorded = scope.run.generation == 0 && scope.run.history.has(StepPaths.item(scope.path(), 0));
        if (count > 0 && !isRecorded) scope.run.writer.append(new RunEvent.Items(scope.path(), count));
        String stopped = scope.path() + "!stopped";
        boolean hadStopped = LocalSteps.recall(scope, stopped).isPresent();
        // A map that had stopped starts nothing new before its old failures are replayed.
        boolean isDry = scope.run.replay.isDry();
        if (isDry || hadStopped)
            items.runAll((int) Math.min(count, concurrency + (isDry ? SPARE_DRY_WORKERS : 0)), () -> false);
        items.runAll(
                isDry && preview.isEmpty() ? 1 : concurrency,
                () -> !items.isCancelled && (runsAllItems || !items.hasFailed));
        if (items.hasFailed && !hadStopped) LocalSteps.remember(scope, stopped, "");
        return items.results();
    }

    private static final class Items<T extends @Nullable Object> {
        private final FailureGuard guard;
        private final Scope scope;
        private final Scope beforeItems;
        private final int allowedFailures;
        private final BiFunction<Scope, Integer, T> item;
        private final List<T> results;
        private final Map<Integer, StepFailure> failures = new ConcurrentSkipListMap<>();
        private final boolean[] taken;
        /** The items that have failed, or are certain to. */
        private final Set<Integer> failing = ConcurrentHashMap.newKeySet();

        private volatile boolean hasFailed;
        private volatile boolean isCancelled;

        Items(FailureGuard guard, int count, int allowedFailures, BiFunction<Scope, Integer, T> item) {
            this.guard = guard;
            this.scope = guard.scope();
            this.beforeItems = scope.fork();
            this.allowedFailures = allowedFailures;
            this.item = item;
            this.taken = new boolean[count];
            this.results = new ArrayList<>(Collections.nCopies(count, null));
        }

        void runAll(int concurrency, BooleanSupplier mayStartNew) {

            var next = new AtomicInteger();
            var workers = new CompletableFuture<?>[Math.min(concurrency, taken.length)];
            Arrays.setAll(workers, _ -> startWorker(next, mayStartNew));
            scope.join(CompletableFuture.allOf(workers));
        }

        private CompletableFuture<Boolean> startWorker(AtomicInteger next, BooleanSupplier mayStartNew) {
            var done = new CompletableFuture<Boolean>();
            scope.spawn(() -> {
                for (int index = next.getAndIncrement(); index < taken.length; index = next.getAndIncrement()) {
                    String path = StepPaths.item(scope.path(), index);
                    // An item that an earlier decider has started may still run, or have steps to undo.
                    if (!taken[index] && (mayStartNew.getAsBoolean() || scope.run.history.has(path))) run(index, path);
                }
                done.complete(true);
            });
            return done;
        }

        private void run(int index, String path) {
            taken[index] = true;
            Scope own = FailureGuard.watched(beforeItems.fork(), failure -> willFail(index, failure));
            try {
                results.set(index, own.nested(path, inner -> item.apply(inner, index)));
            } catch (StepFailure failure) {
                failures.put(index, failure);
                if (failure.isCancel()) isCancelled = true;
                willFail(index, failure);
            }
            scope.follow(own);
            scope.earlierWork().add(own.earlierWork(), index);
        }

        private void willFail(int index, StepFailure failure) {
            failing.add(index);
            if (!failure.isCancel() && failing.size() <= allowedFailures) return;
            hasFailed = true;
            guard.stopAfter(failure);
        }

        List<T> results() {
            List<StepFailure> cancels =
                    failures.values().stream().filter(StepFailure::isCancel).toList();
            // Failures that the map allows must not turn a cancel into a failure.
            if (failures.size() - cancels.size() > allowedFailures)
                throw StepFailure.combine(scope.path(), failures.values());
            if (hasFailed) throw StepFailure.combine(scope.path(), cancels.isEmpty() ? failures.values() : cancels);
            return IntStream.range(0, results.size())
                    .filter(index -> !failures.containsKey(index))
                    .mapToObj(results::get)
                    .toList();
        }
    }
}
