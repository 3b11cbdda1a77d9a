package io.mobula.workflow;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.workflow.cli.AssetsActions;

/**
 * The command {@code mobula assets}, which shows assets and records data from outside.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class AssetsCommand extends ActionCommand {
    public AssetsCommand() {
        super("assets", "Show the assets of workflows, and which of them are stale.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, AssetsActions.class, console -> new AssetsActions(console, Assets::unknown));
    }
}
