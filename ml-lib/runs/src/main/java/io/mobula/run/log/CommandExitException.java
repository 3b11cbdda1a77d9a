package io.mobula.run.log;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A command has ended with a code that is not 0. Users know it as an {@code IOException}, and a step records it as one. */
public final class CommandExitException extends IOException {
    private static final long serialVersionUID = 1L;

    /** A copy lacks it, because the program's name is not masked and may contain a secret. */
    private final transient @Nullable CommandExit exit;

    public CommandExitException(CommandExit exit, String message) {
        super(message);
        this.exit = exit;
    }

    Optional<CommandExit> exit() {
        return Optional.ofNullable(exit);
    }

    IOException plain() {
        var plain = new IOException(getMessage());
        plain.setStackTrace(getStackTrace());
        for (Throwable other : getSuppressed()) plain.addSuppressed(other);
        return plain;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the class tells users nothing
    public String toString() {
        return IOException.class.getName() + ": " + getMessage();
    }
}
