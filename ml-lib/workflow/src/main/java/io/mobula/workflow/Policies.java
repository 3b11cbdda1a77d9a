package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.Priority;
import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.TaskOptions;
import io.mobula.workflow.internal.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The policies that every step can have, whether it is a task, a map, a loop, a block or another workflow.
 *
 * <p>Retry, timeout, deadline and pool apply to the step as a whole. Resources, priority, pool key, cache and
 * {@link #atMostOnce} apply to each task within it that does not set them itself.
 *
 * <p>Immutable: each method returns a new object.
 *
 * @param <S> the type of the step's options
 */
@CheckReturnValue
public abstract sealed class Policies<S extends Policies<S>> permits GraphPolicies, CodeTask, CodeMap, CodeBlock {
    Policies() {}

    abstract S change(UnaryOperator<Policy> how);

    /**
     * When the step runs again after an exception or a timeout. Default: three times for a task, never for other steps.
     * Pauses grow up to an hour. A task that was lost with its process runs again without using a retry.
     */
    public S retry(Retry rule) {
        return change(policy -> policy.withRetry(rule));
    }

    /** The limit for each attempt. For a task it counts from the start of the body. Default: none. */
    public S timeout(Duration limit) {
        return change(policy -> policy.withTimeout(Durations.check("A timeout", limit)));
    }

    /** The limit for the whole step, with its waits and retries, from the moment at which it is due. Default: none. */
    public S deadline(Duration limit) {
        return change(policy -> policy.withDeadline(Durations.check("A deadline", limit)));
    }

    /**
     * The step waits for a slot of the pool. {@link #priority} and then {@link #poolKey} decide which step gets the
     * next one.
     *
     * <p>A block's own {@code onFailure} and {@code andFinally} steps run without its slot.
     */
    public S pool(Pool pool) {
        return change(policy -> policy.withPool(pool.limit()));
    }

    /**
     * Names the tenant, or any other group, for which this step and the steps within it wait for pools. Among steps of
     * one priority the keys take turns, so that a key with many steps does not keep the others waiting.
     *
     * <p>The key has no effect on the wait for CPUs and other resources.
     *
     * @param key up to 200 characters. Steps without a key share the empty one
     */
    public S poolKey(String key) {
        return change(policy -> policy.with(TaskOptions.ofPoolKey(key)));
    }

    /** Limits the slots of this step's pool that the steps of one {@link #poolKey} hold at once. Call it after {@link #pool}. */
    public S slotsPerKey(int count) {
        return change(policy -> policy.withSlotsPerKey(count));
    }

    /** The number of CPU cores for each task; fractions are allowed. Default 1. */
    public S cpus(double count) {
        return resources(Resources.cpus(count));
    }

    public S gpus(double count) {
        return resources(Resources.none().gpus(count));
    }

    public S memory(Bytes size) {
        return resources(Resources.none().memory(size));
    }

    /** Sets these amounts for each task, and keeps the amounts of other resources. */
    public S resources(Resources amounts) {
        return change(policy -> policy.with(TaskOptions.of(amounts)));
    }

    /** Decides which waiting step starts first: for a pool among all programs, for resources within this program. */
    public S priority(Priority priority) {
        return change(policy -> policy.with(TaskOptions.of(priority)));
    }

    public S cache(Cache cache) {
        return change(policy -> policy.with(TaskOptions.of(new TaskOptions.Caching(cache.age(), cache.keys()))));
    }

    /** Turns off the cache of a block around this step. A task within this step may still have its own. */
    public S noCache() {
        return change(policy -> policy.with(TaskOptions.of(TaskOptions.Caching.OFF)));
    }

    /**
     * Declares a file or a folder that the step reads, so that its contents count for its {@link #cache} and its assets. On
     * a cluster all nodes must see the same file at this path. If it is missing, the step runs without its cache. When it
     * changes, a {@linkplain Partitions#files step for each file} processes all files again.
     */
    public S readsFile(Path path) {
        return change(policy -> policy.with(TaskOptions.ofFiles(path)));
    }

    /**
     * Never repeats a task by itself. If its process ends while it runs, it fails with {@code STEP_OUTCOME_UNKNOWN}.
     * A retry of the run repeats it only if it starts {@linkplain Run#retryFrom from} this task, or from a step around it.
     * Exceptions are retried only if {@link #retry} is set.
     */
    public S atMostOnce() {
        return change(policy -> policy.with(TaskOptions.AT_MOST_ONCE));
    }
}
