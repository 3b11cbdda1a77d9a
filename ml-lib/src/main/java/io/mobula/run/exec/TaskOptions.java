package io.mobula.run.exec;

import io.mobula.api.Priority;
import io.mobula.api.resource.Resources;
import io.mobula.run.core.Demand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Options that only tasks use. A task takes each from the nearest scope that sets it. */
public record TaskOptions(
        Map<String, Double> amounts, Optional<Priority> priority, Optional<Caching> cache, boolean atMostOnce) {
    static final TaskOptions NONE = of(Resources.none());
    static final TaskOptions DEFAULTS = of(Resources.cpus(1));
    public static final TaskOptions AT_MOST_ONCE = new TaskOptions(Map.of(), Optional.empty(), Optional.empty(), true);

    /**
     * How long, and under which key, the result of a task is cached.
     *
     * @param keys further texts that belong to the key of a result
     */
    public record Caching(Duration age, List<String> keys) {}

    public static TaskOptions of(Resources resources) {
        return new TaskOptions(Map.copyOf(resources.amounts()), Optional.empty(), Optional.empty(), false);
    }

    public static TaskOptions of(Priority priority) {
        return new TaskOptions(Map.of(), Optional.of(priority), Optional.empty(), false);
    }

    public static TaskOptions of(Caching cache) {
        return new TaskOptions(Map.of(), Optional.empty(), Optional.of(cache), false);
    }

    TaskOptions within(TaskOptions outer) {
        if (equals(NONE)) return outer;
        var all = new HashMap<>(outer.amounts);
        all.putAll(amounts);
        return new TaskOptions(
                Map.copyOf(all), priority.or(outer::priority), cache.or(outer::cache), atMostOnce || outer.atMostOnce);
    }

    TaskOptions withoutCache() {
        return new TaskOptions(amounts, priority, Optional.empty(), atMostOnce);
    }

    Demand demand() {
        return new Demand(amounts, priority.orElse(Priority.NORMAL).compareTo(Priority.NORMAL));
    }
}
