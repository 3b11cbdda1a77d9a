package io.mobula.workflow.cli;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;

/** The command {@code mobula models}. */
public final class ModelsCommand extends ActionCommand {
    public ModelsCommand() {
        super("models", "Show and add the versions of models, and move their aliases.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, ModelsActions.class, ModelsActions::new);
    }
}
