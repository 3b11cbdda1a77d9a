package io.mobula.run.exec;

import io.mobula.api.Priority;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.core.Demand;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options that steps inherit. A step takes each from the nearest scope that sets it.
 *
 * @param poolKey the key by which the steps that wait for a pool take turns
 * @param files the paths whose contents belong to a cache key. Those of all enclosing scopes count
 */
public record TaskOptions(
        Map<String, Double> amounts,
        Optional<Priority> priority,
        Optional<Caching> cache,
        boolean atMostOnce,
        Optional<String> poolKey,
        Optional<FailureGuard.Mode> afterFailure,
        List<String> files) {
    private static final int MOST_KEY_CHARS = 200;

    static final TaskOptions NONE = of(Resources.none());
    public static final TaskOptions DEFAULTS = of(Resources.cpus(1));
    public static final TaskOptions AT_MOST_ONCE =
            new TaskOptions(Map.of(), Optional.empty(), Optional.empty(), true, Optional.empty());

    private TaskOptions(
            Map<String, Double> amounts,
            Optional<Priority> priority,
            Optional<Caching> cache,
            boolean atMostOnce,
            Optional<String> poolKey) {
        this(amounts, priority, cache, atMostOnce, poolKey, Optional.empty(), List.of());
    }

    /**
     * How long, and under which key, the result of a task is cached.
     *
     * @param keys further texts that belong to the key of a result
     */
    public record Caching(Duration age, List<String> keys) {
        /** Turns off the cache that a step would inherit. */
        public static final Caching OFF = new Caching(Duration.ofMillis(-1), List.of());

        /** The keys of a block hold for its tasks, also for those that have an age of their own. */
        private Caching within(Optional<Caching> outer) {
            return outer.isEmpty() ? this : new Caching(age, joined(outer.get().keys, keys));
        }
    }

    public static TaskOptions of(Resources resources) {
        return new TaskOptions(
                Map.copyOf(resources.amounts()), Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    public static TaskOptions of(Priority priority) {
        return new TaskOptions(Map.of(), Optional.of(priority), Optional.empty(), false, Optional.empty());
    }

    public static TaskOptions of(Caching cache) {
        return new TaskOptions(Map.of(), Optional.empty(), Optional.of(cache), false, Optional.empty());
    }

    public static TaskOptions of(FailureGuard.Mode mode) {
        return new TaskOptions(
                Map.of(), Optional.empty(), Optional.empty(), false, Optional.empty(), Optional.of(mode), List.of());
    }

    /** Throws {@link IllegalArgumentException} unless the value is a path, a file, a text or a collection of these. */
    public static TaskOptions ofFiles(@Nullable Object paths) {
        return new TaskOptions(
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                paths(paths).toList());
    }

    private static Stream<String> paths(@Nullable Object value) {
        return switch (value) {
            case Path _, File _, String _ -> Stream.of(String.valueOf(value));
            case Collection<?> all -> all.stream().flatMap(TaskOptions::paths);
            case null, default ->
                throw new IllegalArgumentException("A file that a step reads is declared as "
                        + (value == null ? "null" : "a " + value.getClass().getName())
                        + ". Use a Path, a File, a String or a collection of them");
        };
    }

    /** Throws {@link IllegalArgumentException} if the key is missing or too long. */
    public static TaskOptions ofPoolKey(@Nullable String key) {
        if (key == null) throw new IllegalArgumentException("The pool key is null. Use the empty text for no key");
        if (key.length() > MOST_KEY_CHARS)
            throw new IllegalArgumentException(
                    "The pool key has " + key.length() + " characters: it may have at most " + MOST_KEY_CHARS);
        return new TaskOptions(Map.of(), Optional.empty(), Optional.empty(), false, Optional.of(PrintableText.of(key)));
    }

    TaskOptions within(TaskOptions outer) {
        if (equals(NONE)) return outer;
        return new TaskOptions(
                amountsWithin(outer),
                priority.or(outer::priority),
                cache.map(own -> own.within(outer.cache)).or(outer::cache),
                atMostOnce || outer.atMostOnce,
                poolKey.or(outer::poolKey),
                afterFailure.or(outer::afterFailure),
                joined(outer.files, files));
    }

    private Map<String, Double> amountsWithin(TaskOptions outer) {
        if (amounts.isEmpty()) return outer.amounts;
        var all = new HashMap<>(outer.amounts);
        all.putAll(amounts);
        return Map.copyOf(all);
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }

    TaskOptions withoutCache() {
        return new TaskOptions(amounts, priority, Optional.empty(), atMostOnce, poolKey, afterFailure, files);
    }

    /** The options that hold within a scope. They never have {@link Caching#OFF}. */
    TaskOptions inScopeWith(TaskOptions outer) {
        TaskOptions all = within(outer);
        return all.cache.filter(one -> one.age.isNegative()).isPresent() ? all.withoutCache() : all;
    }

    boolean stopsAfterFailure() {
        return afterFailure.filter(mode -> mode != FailureGuard.Mode.CONTINUE).isPresent();
    }

    /** The priority as a number, which is 0 for the normal one. */
    int rank() {
        return priority.orElse(Priority.NORMAL).compareTo(Priority.NORMAL);
    }

    public Demand demand() {
        return new Demand(amounts, rank());
    }
}
