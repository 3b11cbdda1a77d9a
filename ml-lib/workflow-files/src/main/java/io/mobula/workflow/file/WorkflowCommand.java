package io.mobula.workflow.file;

import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.workflow.file.cli.WorkflowActions;
import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.file.spi.FileExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The command {@code mobula workflow}, which checks and runs workflow files.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class WorkflowCommand extends ActionCommand {
    public WorkflowCommand() {
        super("workflow", "Check and run workflow files, and show the versions of workflows.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.of(this, WorkflowActions.class, WorkflowCommand::actionsOn);
    }

    static WorkflowActions actionsOn(Console console) {
        return new WorkflowActions(console, WorkflowCommand::read, FileSchema::of);
    }

    static LoadedFile read(Path path, FileJars jars, Optional<String> environment) {
        Optional<FileExtension> language = StepKinds.withFunction(String.valueOf(path.getFileName()));
        if (language.isPresent() && !Files.exists(path)) return language.get().load(path, environment);
        return WorkflowFile.read(path, new ProgramLoader(jars), environment);
    }
}
