package io.mobula.workflow.file;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.workflow.cli.FileRetry;
import io.mobula.workflow.file.cli.PreviewActions;

/** {@code mobula preview} and {@code mobula runs retry --file}. They are public only for the service loader. */
final class RepairCommands {
    public static final class Preview extends ActionCommand {
        public Preview() {
            super("preview", PreviewActions.SUMMARY);
        }

        @Override
        protected Actions<?> actions() {
            return Actions.ofJournal(
                    this,
                    PreviewActions.class,
                    console -> new PreviewActions(
                            console,
                            WorkflowCommand.actionsOn(console),
                            name -> StepKinds.withFunction(name).isPresent()));
        }
    }

    public static final class RetryWithFile implements FileRetry.Runner {
        @Override
        public int run(Console console, FileRetry retry) {
            return WorkflowCommand.actionsOn(console).retry(retry);
        }
    }

    private RepairCommands() {}
}
