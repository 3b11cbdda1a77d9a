package io.mobula.notification.lineage.cli;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;

/** The command {@code mobula openlineage}. */
public final class OpenLineageCommand extends ActionCommand {
    public OpenLineageCommand() {
        super("openlineage", "Report runs and their assets to an OpenLineage server or a file.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, OpenLineageActions.class, OpenLineageActions::new);
    }
}
