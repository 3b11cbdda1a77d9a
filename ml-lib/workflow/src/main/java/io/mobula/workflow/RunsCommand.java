package io.mobula.workflow;

import io.mobula.run.RunClient;
import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.run.log.RunCommand;
import io.mobula.workflow.cli.RunsAccess;
import io.mobula.workflow.cli.RunsActions;

/**
 * The command {@code mobula runs}, which shows and steers runs. It needs none of their classes.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class RunsCommand extends ActionCommand {
    public RunsCommand() {
        super("runs", "Show and steer the runs of workflows.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.ofJournal(this, RunsActions.class, console -> new RunsActions(console, new Access()));
    }

    private static final class Access implements RunsAccess {
        @Override
        public WorkflowException refusal(WorkflowException.Code code, String message) {
            return new WorkflowException(code, message);
        }

        @Override
        public String suggestPath(Run<?> run, String step) {
            return run.requests().suggestPath(step);
        }

        @Override
        public void send(Run<?> run, RunCommand.Send signal) {
            run.send(signal);
        }

        @Override
        public Comparison compareWithRegistered(RunClient client, String id) {
            return RunUpgrade.toRegistered(client, id).check().get();
        }
    }
}
