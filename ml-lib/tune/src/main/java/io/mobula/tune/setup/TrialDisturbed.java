package io.mobula.tune.setup;

import java.io.IOException;

/**
 * A trial has changed data that this one shares. The sweep continues this trial from its checkpoint, and counts no attempt.
 * So the thrower must make sure that the cause does not return for ever.
 */
public final class TrialDisturbed extends IOException {
    private static final long serialVersionUID = 1L;

    public TrialDisturbed(String message) {
        super(message);
    }
}
