package io.mobula.workflow.io;

import io.mobula.workflow.Command;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The options that a {@link Command} keeps in its environment, because a stored record cannot gain components. No
 * variable can have their names, so a node of an earlier release refuses the command instead of ignoring the option.
 */
public final class CommandOptions {
    public static final String IMAGE = "=image";
    public static final String KEEP_AFTER_FAILURE = "=keep-after-failure";

    private CommandOptions() {}

    public static Optional<String> image(Command command) {
        return Optional.ofNullable(command.environment().get(IMAGE));
    }

    /** The environment without the options. */
    static Map<String, String> variables(Command command) {
        var variables = new TreeMap<>(command.environment());
        variables.remove(IMAGE);
        variables.remove(KEEP_AFTER_FAILURE);
        return variables;
    }
}
