package io.mobula.notification.cli;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;

/** The command {@code mobula notifications}. */
public final class NotificationsCommand extends ActionCommand {
    public NotificationsCommand() {
        super("notifications", "Show and test the messages about failed, waiting and slow runs.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, NotificationsActions.class, NotificationsActions::new);
    }
}
