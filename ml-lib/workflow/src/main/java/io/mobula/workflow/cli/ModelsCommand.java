package io.mobula.workflow.cli;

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
