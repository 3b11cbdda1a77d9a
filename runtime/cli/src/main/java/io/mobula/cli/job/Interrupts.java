package io.mobula.cli.job;

import io.mobula.system.CommandFailed;
import io.mobula.system.Signals;

/** Handles Ctrl-C, which otherwise ends the JVM. */
public final class Interrupts {
    private Interrupts() {}

    /** From now on, calls {@code action} on a separate thread at every SIGINT. */
    public static void onInterrupt(Runnable action) {
        try {
            Signals.handle("INT", action);
        } catch (ReflectiveOperationException noSignals) {
            throw new CommandFailed(
                    "This JVM cannot handle Ctrl-C: %s. Submit the job with --detach, and read its output with `mobula logs --follow`."
                            .formatted(noSignals),
                    noSignals);
        }
    }
}
