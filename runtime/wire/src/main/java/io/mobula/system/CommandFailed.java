package io.mobula.system;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A command failed for a known reason. The message has the cause and the remedy, so the command line prints it without a stack trace. */
public final class CommandFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String code;

    public CommandFailed(String message) {
        super(message);
        this.code = null;
    }

    public CommandFailed(String message, Throwable cause) {
        super(message, cause);
        this.code = null;
    }

    private CommandFailed(String code, String message) {
        super(message);
        this.code = code;
    }

    /** No cluster runs from the folder, and one could be started there. */
    public static CommandFailed noCluster(String message) {
        return new CommandFailed("NO_CLUSTER", message);
    }

    /** The nodes of a cluster run, but some of its stored work does not answer yet. */
    public static CommandFailed startIncomplete(String message) {
        return new CommandFailed("START_INCOMPLETE", message);
    }

    public Optional<String> code() {
        return Optional.ofNullable(code);
    }

    /** A failed file operation. {@code what} is the message up to its colon, such as "Cannot write /etc/mobula". */
    public static CommandFailed of(String what, IOException cause) {
        return new CommandFailed(what + ": " + FileErrors.reason(cause) + ".", cause);
    }
}
