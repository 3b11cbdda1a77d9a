package io.mobula.core.control;

import java.util.List;

/** The executors that were added after version {@code since}, up to {@code version}, and still live. */
public record ExecutorChange(long since, long version, List<ClusterView.Executor> added) {
    public ExecutorChange {
        added = List.copyOf(added);
    }

    static ExecutorChange none(long version) {
        return new ExecutorChange(version, version, List.of());
    }

    /** An upper estimate of the encoded size. */
    long bytes() {
        return added.stream().mapToLong(executor -> executor.host().bytes()).sum();
    }
}
