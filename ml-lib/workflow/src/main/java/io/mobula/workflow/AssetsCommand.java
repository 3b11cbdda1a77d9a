package io.mobula.workflow;

import io.mobula.api.spi.CommandProvider;
import io.mobula.run.cli.Actions;
import io.mobula.workflow.cli.AssetsActions;
import java.util.List;
import java.util.Optional;

/**
 * The command {@code mobula assets}, which shows assets and records data from outside.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class AssetsCommand implements CommandProvider {
    @Override
    public String name() {
        return "assets";
    }

    @Override
    public String summary() {
        return "Show the assets of workflows, and which of them are stale.";
    }

    @Override
    public List<String> usage() {
        return actions().usage();
    }

    @Override
    public Optional<String> help(HelpRequest request) {
        return actions().help(request);
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return actions().run(arguments, terminal);
    }

    private Actions<?> actions() {
        return Actions.ofJournal(this, AssetsActions.class, console -> new AssetsActions(console, Assets::unknown));
    }
}
