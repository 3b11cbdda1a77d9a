package io.mobula.cli;

import io.mobula.cli.cluster.UpRequest.Lifetime;
import io.mobula.cli.text.Console;
import io.mobula.system.CommandFailed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Main class of a node's JVM, started by the supervisor or the {@code mobula} script. Its arguments {@code --config FILE --until-stdin-ends [--set KEY=VALUE]…} mean the same as those of {@code mobula node}.
 *
 * <p>Cost: parses its arguments by hand, because picocli would take 0.2 s of CPU time at the start of each node.
 */
public final class NodeMain {
    private NodeMain() {}

    public static void main(String[] arguments) {
        Main.logAsDaemon();
        Console console = Console.system(System.getenv());
        System.exit(run(Services.installed(), console, arguments));
    }

    /** The arguments for {@link #main} that stand for these options. */
    static List<String> arguments(Optional<Path> config, List<String> overrides, Lifetime lifetime) {
        var arguments = new ArrayList<String>();
        config.ifPresent(file -> arguments.addAll(List.of("--config", file.toString())));
        for (String override : overrides) arguments.addAll(List.of("--set", override));
        if (lifetime == Lifetime.UNTIL_STDIN_ENDS) arguments.add("--until-stdin-ends");
        return arguments;
    }

    static int run(Services services, Console console, String... arguments) {
        try {
            var given = Given.of(arguments);
            return new NodeRun(services, console).run(given.config, given.overrides, given.lifetime);
        } catch (Exception failure) {
            return Main.failed(failure, Main.Detail.MESSAGE, console);
        }
    }

    private record Given(Optional<Path> config, List<String> overrides, Lifetime lifetime) {
        static Given of(String... arguments) {
            Optional<Path> config = Optional.empty();
            var overrides = new ArrayList<String>();
            Lifetime lifetime = Lifetime.UNTIL_STOPPED;
            for (int i = 0; i < arguments.length; i++) {
                switch (arguments[i]) {
                    case "--config" -> config = Optional.of(Path.of(value(arguments, ++i)));
                    case "--set" -> overrides.add(value(arguments, ++i));
                    case "--until-stdin-ends" -> lifetime = Lifetime.UNTIL_STDIN_ENDS;
                    default -> throw misused("got the unknown argument " + arguments[i]);
                }
            }
            return new Given(config, overrides, lifetime);
        }

        private static String value(String[] arguments, int index) {
            if (index < arguments.length) return arguments[index];
            throw misused("got no value for " + arguments[index - 1]);
        }

        private static CommandFailed misused(String what) {
            return new CommandFailed("A node's JVM " + what
                    + ". Start nodes with `mobula cluster up` or `mobula node`, which pass the right arguments.");
        }
    }
}
