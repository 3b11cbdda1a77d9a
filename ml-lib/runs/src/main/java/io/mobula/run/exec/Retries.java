package io.mobula.run.exec;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.mobula.api.Retry;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.run.log.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Applies the {@link RetryRule} to the recorded failure of a step or scope. */
final class Retries {
    private Retries() {}

    /**
     * The pause before the next attempt; empty if the rule allows none. It is at least as long as a server has asked for.
     *
     * @param failures the number of failed attempts, including this one
     * @param elapsed the time since the first attempt
     * @param random a number from 0 to 1
     */
    static Optional<Duration> pause(Retry retry, Failure failure, int failures, Duration elapsed, double random) {
        RetryRule rule = RetryRule.of(retry);
        long pauseNanos = Math.max(rule.pauseNanos(failures, random), NANOSECONDS.convert(failure.retryAfter()));
        boolean again = appliesTo(rule, failure) && rule.allows(failures, NANOSECONDS.convert(elapsed), pauseNanos);
        return again ? Optional.of(Duration.ofMillis(NANOSECONDS.toMillis(pauseNanos))) : Optional.empty();
    }

    private static boolean appliesTo(RetryRule rule, Failure failure) {
        List<String> types = failure.thrown().types();
        if (types.contains(ValueException.class.getName())) return false; // the next result could not travel either
        if (failure.isLasting()) return !types.isEmpty() && rule.types().contains(types.getFirst());
        return switch (failure.reason()) {
            case THREW -> rule.appliesTo(types);
            case TIMED_OUT -> rule.appliesTo(RetryRule.typesOf(TimeoutException.class));
            case LOST, UNKNOWN, CANCELLED, CODE_CHANGED -> false;
        };
    }
}
