package io.mobula.trigger.cli;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;

/** The command {@code mobula triggers}. */
public final class TriggersCommand extends ActionCommand {
    public TriggersCommand() {
        super("triggers", "Show and steer the triggers that start workflows.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, TriggersActions.class, TriggersActions::new);
    }
}
