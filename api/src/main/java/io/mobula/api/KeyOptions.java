package io.mobula.api;

import io.mobula.api.resource.Resources;
import java.time.Duration;
import java.util.List;

/** The options of {@link ActorsByKey}. Immutable: each method returns a new object. */
public final class KeyOptions {
    public static final KeyOptions DEFAULT = new KeyOptions(Duration.ofMinutes(2), Resources.none());

    private final Duration sleepAfter;
    private final Resources nodes;

    private KeyOptions(Duration sleepAfter, Resources nodes) {
        this.sleepAfter = sleepAfter;
        this.nodes = nodes;
    }

    /** The time without a call after which a key sleeps. Default 2 minutes. Idle keys are looked for once a second. */
    public KeyOptions sleepAfter(Duration idle) {
        if (idle.isNegative()) throw new IllegalArgumentException("sleepAfter cannot be negative: " + idle);
        return new KeyOptions(idle, nodes);
    }

    /** Allows only nodes whose labels match the selector, as {@link RemoteOptions#where} does. */
    public KeyOptions where(String selector) {
        return new KeyOptions(sleepAfter, nodes.where(selector));
    }

    public Duration sleepAfter() {
        return sleepAfter;
    }

    /** The selectors of {@link #where}. */
    public List<String> selectors() {
        return List.copyOf(nodes.selectors());
    }
}
