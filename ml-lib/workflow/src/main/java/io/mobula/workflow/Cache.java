package io.mobula.workflow;

import io.mobula.workflow.internal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a task reuse the result of an earlier one, from any run, that had the same code and the same captured values.
 *
 * <p>The key also covers the classes of those values, and the static fields, resources and libraries that the code
 * uses. A file counts if a value or the code names it; declare others with {@link Policies#readsFile}. Databases and other services are not part of
 * it: add their versions with {@link #key}.
 *
 * <p>The key has the work of the steps that the task only waits for. In a graph, these are the steps in {@code after} and
 * in conditions. In a durable function, they are the earlier tasks that return nothing.
 *
 * @param age results that are older are not used
 */
public record Cache(Duration age, List<String> keys) {
    public Cache {
        Durations.check("The age of a cache", age);
        keys = List.copyOf(keys);
    }

    public static Cache forTime(Duration age) {
        return new Cache(age, List.of());
    }

    /** Adds a text that must be the same, too. */
    public Cache key(String text) {
        var all = new ArrayList<>(keys);
        all.add(text);
        return new Cache(age, all);
    }
}
