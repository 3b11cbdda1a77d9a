package io.mobula.workflow;

import io.mobula.api.spi.CommandProvider;
import io.mobula.run.cli.Actions;
import io.mobula.workflow.cli.PoolsActions;
import java.util.List;
import java.util.Optional;

/**
 * The command {@code mobula pools}, which shows the steps that hold the slots of pools and those that wait.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class PoolsCommand implements CommandProvider {
    @Override
    public String name() {
        return "pools";
    }

    @Override
    public String summary() {
        return "Show who holds the slots of the workflows' pools, and who waits.";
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
        return Actions.ofJournal(this, PoolsActions.class, PoolsActions::new);
    }
}
