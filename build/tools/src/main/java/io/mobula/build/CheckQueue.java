package io.mobula.build;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which check a worker runs next. The classes that can share a JVM form a batch. The longest batch begins
 * first, so that the workers end together. Thread-safe.
 */
final class CheckQueue {
    /** A second JVM for a batch must load the same classes, and start the same cluster. */
    private static final Duration MIN_SHARED = Duration.ofSeconds(30);

    private final Times times;
    private final Map<Object, Deque<Check>> batches = new LinkedHashMap<>();
    private final Set<Object> begun = new HashSet<>();

    CheckQueue(List<Check> checks, Times times) {
        this.times = times;
        for (Check check : checks)
            batches.computeIfAbsent(batchOf(check), _ -> new ArrayDeque<>()).add(check);
    }

    /** Takes the next check of the same batch. */
    synchronized Optional<Check> after(Check last) {
        return Optional.ofNullable(batches.get(batchOf(last)).poll());
    }

    /** Takes the first check of a new batch. If there is none, helps with a batch of which much is left. */
    synchronized Optional<Check> begin(Check.Load load) {
        Optional<Object> batch = longest(load, key -> !begun.contains(key))
                .or(() -> longest(load, key -> rest(key).compareTo(MIN_SHARED) > 0));
        batch.ifPresent(begun::add);
        return batch.map(key -> batches.get(key).remove());
    }

    private Optional<Object> longest(Check.Load load, Predicate<Object> filter) {
        return batches.keySet().stream()
                .filter(key -> !batches.get(key).isEmpty()
                        && batches.get(key).element().load() == load)
                .filter(filter)
                .max(Comparator.comparing(this::rest));
    }

    private Duration rest(Object batch) {
        return times.estimate(batches.get(batch));
    }

    private static Object batchOf(Check check) {
        return check instanceof Check.Tests tests ? List.of(tests.setup(), tests.load()) : check.name();
    }
}
