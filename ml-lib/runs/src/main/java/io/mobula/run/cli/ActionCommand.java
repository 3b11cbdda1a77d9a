package io.mobula.run.cli;

import io.mobula.api.spi.command.CommandProvider;
import java.util.List;
import java.util.Optional;

/** A command that leaves its help and its work to {@link Actions}. Classes of the public API must not extend it. */
public abstract class ActionCommand implements CommandProvider {
    private final String name;
    private final String summary;

    protected ActionCommand(String name, String summary) {
        this.name = name;
        this.summary = summary;
    }

    /** Called only for the chosen command, so that the others cost nothing at the start. */
    protected abstract Actions<?> actions();

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String summary() {
        return summary;
    }

    @Override
    public final List<String> usage() {
        return actions().usage();
    }

    @Override
    public final Optional<String> help(HelpRequest request) {
        return actions().help(request);
    }

    @Override
    public final int run(List<String> arguments, Terminal terminal) {
        return actions().run(arguments, terminal);
    }
}
