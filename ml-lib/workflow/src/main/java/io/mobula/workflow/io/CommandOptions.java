package io.mobula.workflow.io;

import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Command;
import io.mobula.workflow.container.ImageOptions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The parts of a {@link Command#environment}. {@code Command} is a public record, so a further component would break the
 * record patterns of programs. It keeps its options under names that no variable can have (ADR 101). An option that
 * is not given has no entry, so it does not change the command's hash.
 *
 * @param variables the environment without the options
 */
public record CommandOptions(Map<String, String> variables, Optional<ImageOptions> image, boolean keepsAfterFailure) {
    private static final String IMAGE = "=image";
    private static final String ENTRYPOINT = "=entrypoint";
    private static final String WORKDIR = "=workdir";
    private static final String PULL = "=pull";
    private static final String SHARED_MEMORY = "=shared-memory";
    private static final String POD = "=pod";
    private static final String KEEP_AFTER_FAILURE = "=keep-after-failure";

    public static CommandOptions of(Command command) {
        var variables = new TreeMap<>(command.environment());
        Function<String, Optional<String>> take = key -> Optional.ofNullable(variables.remove(key));
        Optional<ImageOptions> image = take.apply(IMAGE)
                .map(name -> new ImageOptions(
                        name,
                        take.apply(ENTRYPOINT).isPresent(),
                        take.apply(WORKDIR),
                        take.apply(PULL).map(Command.Pull::valueOf).orElse(Command.Pull.ALWAYS),
                        take.apply(SHARED_MEMORY).map(count -> Bytes.of(Long.parseLong(count))),
                        take.apply(POD)));
        boolean keepsAfterFailure = take.apply(KEEP_AFTER_FAILURE).isPresent();
        return new CommandOptions(variables, image, keepsAfterFailure);
    }

    /** Whether a command with this environment has an image. The values may be unknown yet. */
    public static boolean hasImage(Map<String, ?> environment) {
        return environment.containsKey(IMAGE);
    }

    public static Command withImage(Command command, String name) {
        return command.environment(IMAGE, name);
    }

    public static Command withEntrypoint(Command command) {
        return withImageOption(command, ENTRYPOINT, "true");
    }

    public static Command withWorkdir(Command command, String path) {
        return withImageOption(command, WORKDIR, path);
    }

    public static Command withPull(Command command, Command.Pull policy) {
        return withImageOption(command, PULL, policy.name());
    }

    public static Command withSharedMemory(Command command, Bytes size) {
        return withImageOption(command, SHARED_MEMORY, Long.toString(size.count()));
    }

    public static Command withPod(Command command, String template) {
        return withImageOption(command, POD, template);
    }

    public static Command keepingAfterFailure(Command command) {
        return command.environment(KEEP_AFTER_FAILURE, "true");
    }

    private static Command withImageOption(Command command, String option, String value) {
        Command changed = command.environment(option, value);
        if (of(changed).image().isPresent()) return changed; // reading the options checks them
        throw new IllegalStateException("The command has no container. Call image(name) first");
    }
}
