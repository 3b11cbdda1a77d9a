package io.mobula.cli.cluster;

import io.mobula.cli.text.FileErrors;
import java.io.IOException;

/** A command failed for a known reason. The message has the cause and the remedy, so the command line prints it without a stack trace. */
public final class CommandFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFailed(String message) {
        super(message);
    }

    public CommandFailed(String message, Throwable cause) {
        super(message, cause);
    }

    /** A failed file operation. {@code what} is the message up to its colon, such as "Cannot write /etc/mobula". */
    public static CommandFailed of(String what, IOException cause) {
        return new CommandFailed(what + ": " + FileErrors.reason(cause) + ".", cause);
    }
}
