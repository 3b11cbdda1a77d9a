package io.mobula.api;

import io.mobula.api.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The options of {@link ActorsByKey}. Immutable: each method returns a new object. */
public final class KeyOptions {
    public static final KeyOptions DEFAULT = new KeyOptions(new Values());

    /** Changed only before the options that have them are made. */
    private static final class Values {
        Duration sleepAfter = Duration.ofMinutes(2);
        Resources nodes = Resources.none();
        Optional<Duration> callTimeout = Optional.empty();
        int maxAttempts = 150;
        Optional<Fn<Object, ?>> migration = Optional.empty();
        boolean checksStates = true;
    }

    private final Values values;

    private KeyOptions(Values values) {
        this.values = values;
    }

    private KeyOptions with(Consumer<Values> change) {
        var copy = new Values();
        copy.sleepAfter = values.sleepAfter;
        copy.nodes = values.nodes;
        copy.callTimeout = values.callTimeout;
        copy.maxAttempts = values.maxAttempts;
        copy.migration = values.migration;
        copy.checksStates = values.checksStates;
        change.accept(copy);
        return new KeyOptions(copy);
    }

    /** The time without a call after which a key sleeps. Default 2 minutes. Idle keys are looked for once a second. */
    public KeyOptions sleepAfter(Duration idle) {
        if (idle.isNegative()) throw new IllegalArgumentException("sleepAfter cannot be negative: " + idle);
        return with(next -> next.sleepAfter = idle);
    }

    public Duration sleepAfter() {
        return values.sleepAfter;
    }

    /** Allows only nodes whose labels match the selector, as {@link RemoteOptions#where} does. */
    public KeyOptions where(String selector) {
        return with(next -> next.nodes = values.nodes.where(selector));
    }

    /** The selectors of {@link #where}. */
    public List<String> selectors() {
        return List.copyOf(values.nodes.selectors());
    }

    /**
     * Interrupts a call, a send or a timer that runs longer than this. The time to wake the key counts, and the time in its
     * queue does not. A stream has this time for each element. By default there is no limit. It is checked once a second.
     */
    public KeyOptions callTimeout(Duration limit) {
        if (!limit.isPositive()) throw new IllegalArgumentException("The timeout of calls must be positive: " + limit);
        return with(next -> next.callTimeout = Optional.of(limit));
    }

    public Optional<Duration> callTimeout() {
        return values.callTimeout;
    }

    /**
     * The number of failures after which a send or a timer is kept for an operator or a new version. The default of 150
     * lasts about a day.
     */
    public KeyOptions maxAttempts(int count) {
        if (count < 1) throw new IllegalArgumentException("The number of attempts must be at least 1: " + count);
        return with(next -> next.maxAttempts = count);
    }

    public int maxAttempts() {
        return values.maxAttempts;
    }

    /**
     * Converts a stored state that does not fit the classes of this version. {@link Restorable#restore} gets the result.
     *
     * <p>A state cannot be migrated if it has a handle, a lambda, a cycle, or an object that only Java serialization
     * reads, such as {@code Date}.
     *
     * @param migration gets the state as plain data: a {@code Map} of field names for each object, a {@code List} for each
     *     collection or array, numbers and booleans, and a {@code String} for each text, enum constant, value of
     *     {@code java.time} or plain key of a map. It must have no side effects, because {@code define} tries it too
     */
    public KeyOptions migrateState(Fn<Object, ?> migration) {
        return with(next -> next.migration = Optional.of(migration));
    }

    /** The function of {@link #migrateState}. */
    public Optional<Fn<Object, ?>> migration() {
        return values.migration;
    }

    /** Lets this version take over even if it cannot read some stored states. The calls of those keys then fail. */
    public KeyOptions withoutStateCheck() {
        return with(next -> next.checksStates = false);
    }

    public boolean checksStates() {
        return values.checksStates;
    }
}
