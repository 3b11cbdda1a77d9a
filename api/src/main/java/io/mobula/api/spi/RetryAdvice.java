package io.mobula.api.spi;

/**
 * Lets an exception of a workflow's step tell whether a retry is worth trying. If it is not, the step fails at once,
 * unless {@code retry(…).on(…)} names exactly the exception's class.
 */
public interface RetryAdvice {
    /** False if the next attempt would fail in the same way. */
    boolean retryMayHelp();
}
