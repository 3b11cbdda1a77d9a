package io.mobula.cli;

import io.mobula.api.spi.command.CommandProvider;
import java.util.List;
import java.util.Optional;

/** A command as a library can add it to the command line. */
final class FakeCommand implements CommandProvider {
    @Override
    public String name() {
        return "greet";
    }

    @Override
    public String summary() {
        return "Greet somebody.";
    }

    @Override
    public List<String> usage() {
        return List.of("", "Examples:", "", "  mobula greet you");
    }

    @Override
    public Optional<String> help(HelpRequest request) {
        return request.arguments().isEmpty() ? Optional.empty() : Optional.of("Help for " + request.arguments() + "\n");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!arguments.contains("you")) throw new IllegalArgumentException("Say whom to greet: you.");
        terminal.table(List.of("WHO", "TIMES"), List.of(List.of("you", "3")));
        return 0;
    }
}
