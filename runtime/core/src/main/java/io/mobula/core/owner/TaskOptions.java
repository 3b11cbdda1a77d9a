package io.mobula.core.owner;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Precedence;

/**
 * Options that all tasks of one builder share.
 *
 * @param maxRetries number of further attempts after a node has died; 0 means that the task runs at most once (TASK-6)
 */
public record TaskOptions(
        String name,
        Shape shape,
        int maxRetries,
        RetryRule retry,
        Precedence precedence,
        Lifetime lifetime,
        boolean isUnlisted) {
    /** Most attempts that a task can lose with silent hosts without using up a retry. */
    public static final int MOST_EXCUSED = 5;

    /** The options of a task that lists show. */
    public TaskOptions(
            String name, Shape shape, int maxRetries, RetryRule retry, Precedence precedence, Lifetime lifetime) {
        this(name, shape, maxRetries, retry, precedence, lifetime, false);
    }
}
