package io.mobula.workflow;

import io.mobula.api.spi.CommandProvider;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Actions;
import io.mobula.run.log.RunCommand;
import io.mobula.workflow.cli.RunsAccess;
import io.mobula.workflow.cli.RunsActions;
import java.util.List;
import java.util.Optional;

/**
 * The command {@code mobula runs}, which shows and steers runs. It needs none of their classes.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class RunsCommand implements CommandProvider {
    @Override
    public String name() {
        return "runs";
    }

    @Override
    public String summary() {
        return "Show and steer the runs of workflows.";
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
