package io.mobula.workflow.io;

import io.mobula.workflow.Command;
import io.mobula.workflow.container.ImageOptions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts of a {@link Command#environment}. {@code Command} is a public record, so a further component would break the
 * record patterns of programs. It keeps its options under names that no variable can have (ADR 101). A release that
 * lacks an option therefore refuses the command, and does not ignore the option.
 *
 * @param variables the environment without the options
 */
public record CommandOptions(Map<String, String> variables, Optional<ImageOptions> image, boolean keepsAfterFailure) {
    public static final String KEEP_AFTER_FAILURE = "=keep-after-failure";

    public static CommandOptions of(Command command) {
        var variables = new TreeMap<>(command.environment());
        Optional<ImageOptions> image = ImageOptions.take(variables);
        boolean keepsAfterFailure = variables.remove(KEEP_AFTER_FAILURE) != null;
        return new CommandOptions(variables, image, keepsAfterFailure);
    }
}
