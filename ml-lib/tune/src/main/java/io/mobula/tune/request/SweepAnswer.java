package io.mobula.tune.request;

import io.mobula.tune.Domain;
import java.util.Map;
import java.util.Objects;

/** The answer to a {@link SweepRequest}. */
public sealed interface SweepAnswer {

    /** The trial that the request was about, in its state after the request. */
    record Accepted(int number, String id, Object config, boolean hasEnded) implements SweepAnswer {

        /** The value of a parameter that the trial has asked for. */
        @SuppressWarnings("unchecked") // the sweep has taken the value from the caller's domain
        public <V> V parameter(String name, Domain<V> domain) {
            return (V) Objects.requireNonNull(((Map<?, ?>) config).get(name));
        }
    }

    /** The sweep has started all its trials, or has ended. */
    record NoTrialLeft(String message) implements SweepAnswer {}

    /** The request has a wrong value. */
    record Invalid(String message) implements SweepAnswer {}

    /** The state of the sweep or of the trial does not allow the request. */
    record Conflict(String message) implements SweepAnswer {}

    static SweepAnswer ended(String sweep) {
        return new NoTrialLeft("Sweep " + sweep + " has ended. To continue it, start it again with more trials");
    }

    default Accepted orThrow() {
        return switch (this) {
            case Accepted accepted -> accepted;
            case Invalid(String message) -> throw new IllegalArgumentException(message);
            case Conflict(String message) -> throw new IllegalStateException(message);
            case NoTrialLeft(String message) -> throw new IllegalStateException(message);
        };
    }
}
