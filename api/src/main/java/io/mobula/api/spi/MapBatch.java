package io.mobula.api.spi;

import io.mobula.api.Fn;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.spi.rule.RetryRule;
import java.lang.reflect.Array;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The task behind {@code mobula.map(items, function)}: applies the function to some consecutive items.
 *
 * @param items an array of objects or of primitives
 * @param retry applies to each item
 * @param maxBytes the size of results at which the task stops
 */
public record MapBatch(
        ObjectRef<Fn<@Nullable Object, ?>> function, ObjectRef<Object> items, RetryRule retry, long maxBytes)
        implements Task<MapBatch.Answer> {
    /**
     * The results of the first items. A task that takes too long leaves the other items to further tasks.
     *
     * @param results an array of objects or of primitives
     * @param bytes the size of the results
     * @param itemNanos the time of all these items
     * @param setupNanos the time to load and check the function, which each task needs again
     * @param failure belongs to the first item without a result
     */
    public record Answer(Object results, long bytes, long itemNanos, long setupNanos, Optional<Failure> failure) {
        public int count() {
            return Array.getLength(results);
        }
    }

    /** The exception of an item's last attempt. */
    public record Failure(String node, int attempt, Throwable error) {}

    @Override
    public Answer call() throws Exception {
        return Providers.get().run(this);
    }
}
