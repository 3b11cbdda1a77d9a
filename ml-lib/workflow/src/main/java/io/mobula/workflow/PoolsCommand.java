package io.mobula.workflow;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.workflow.cli.PoolsActions;

/**
 * The command {@code mobula pools}, which shows the steps that hold the slots of pools and those that wait.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class PoolsCommand extends ActionCommand {
    public PoolsCommand() {
        super("pools", "Show who holds the slots of the workflows' pools, and who waits.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, PoolsActions.class, PoolsActions::new);
    }
}
