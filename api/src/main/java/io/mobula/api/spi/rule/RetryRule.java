package io.mobula.api.spi.rule;

import io.mobula.api.Retry;
import io.mobula.api.error.RemoteCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies a {@link Retry} to tasks, actor calls, steps, trials and training runs. It names exceptions by their class
 * names, so that a process without those classes can use it. Pure: the caller passes times and random numbers.
 *
 * @param types names of exception classes, subclasses included; empty means all
 * @param atMostNanos {@link Long#MAX_VALUE} without a limit
 */
public record RetryRule(
        int times, List<String> types, long firstDelayNanos, double factor, double jitter, long atMostNanos) {
    public static final RetryRule NONE = new RetryRule(0, List.of(), 0, 1, 0, Long.MAX_VALUE);

    private static final double MAX_GROWTH = 60;
    private static final double MINUTE_NANOS = 60e9;
    private static final double HOUR_NANOS = 3600e9;
    /** About 73 years: longer than any run, and short enough that sums do not overflow. */
    private static final Duration MAX_TIME = Duration.ofNanos(Long.MAX_VALUE / 4);

    private static final String OUT_OF_MEMORY = OutOfMemoryError.class.getName();

    public RetryRule {
        types = List.copyOf(types);
    }

    public static RetryRule of(Retry retry) {
        return new RetryRule(
                retry.times(),
                retry.on().stream().map(Class::getName).toList(),
                nanos(retry.delay()),
                retry.factor(),
                retry.jitter(),
                retry.atMost().map(RetryRule::nanos).orElse(Long.MAX_VALUE));
    }

    private static long nanos(Duration time) {
        return (time.compareTo(MAX_TIME) < 0 ? time : MAX_TIME).toNanos();
    }

    /** The names of an exception's class and its superclasses. A {@link RemoteCause} stands for the original. */
    public static List<String> typesOf(Throwable thrown) {
        if (!(thrown instanceof RemoteCause remote)) return typesOf(thrown.getClass());
        try {
            return typesOf(Class.forName(
                    remote.className(), false, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException | LinkageError unknownHere) {
            return List.of(remote.className(), Exception.class.getName(), Throwable.class.getName());
        }
    }

    /** The names of a class and its superclasses. */
    public static List<String> typesOf(Class<?> exception) {
        var names = new ArrayList<String>();
        for (Class<?> type = exception; type != null && type != Object.class; type = type.getSuperclass())
            names.add(type.getName());
        return names;
    }

    /**
     * Whether this exception causes a retry. Code that ran out of memory would probably do so again, and disturb the
     * rest of its process, so the rule must name that error itself.
     *
     * @param thrown a result of {@link #typesOf}
     */
    public boolean appliesTo(List<String> thrown) {
        if (thrown.contains(OUT_OF_MEMORY)) return types.contains(OUT_OF_MEMORY);
        return types.isEmpty() || thrown.stream().anyMatch(types::contains);
    }

    /**
     * The pause after a failure.
     *
     * @param failures the number of failed attempts, including this one
     * @param random a number from 0 to 1
     */
    public long pauseNanos(int failures, double random) {
        double first = (double) firstDelayNanos;
        double longest = Math.max(first, Math.clamp(first * MAX_GROWTH, MINUTE_NANOS, HOUR_NANOS));
        return withJitter((long) Math.min(first * Math.pow(factor, failures - 1), longest), random);
    }

    /** Shortens a pause by its random share. */
    public long withJitter(long pauseNanos, double random) {
        return pauseNanos - (long) (pauseNanos * jitter * random);
    }

    /**
     * Whether another attempt may start after the pause.
     *
     * @param failures the number of failed attempts, including this one
     * @param elapsedNanos the time since the start of the first attempt
     */
    public boolean allows(int failures, long elapsedNanos, long pauseNanos) {
        return failures <= times && elapsedNanos <= atMostNanos - pauseNanos;
    }
}
