package io.mobula.trigger.cli;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;

/** The command {@code mobula backfill}. */
public final class BackfillCommand extends ActionCommand {
    public BackfillCommand() {
        super("backfill", "Run a workflow for past dates or for partitions.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, BackfillActions.class, BackfillActions::new);
    }
}
