package io.mobula.launch;

/** A warm JVM cannot run a call exactly as a new JVM would. Nothing of the call has run. The message gives the reason. */
public final class NeedsNewJvm extends Exception {
    public NeedsNewJvm(String reason) {
        super(reason);
    }
}
