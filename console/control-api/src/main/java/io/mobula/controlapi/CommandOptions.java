package io.mobula.controlapi;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.command.CommandProvider.Terminal;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import picocli.CommandLine;

/** Helpers for the commands of this module. */
final class CommandOptions {
    private CommandOptions() {}

    /** Fills the annotated fields of {@code options}. Wrong arguments throw an {@code IllegalArgumentException}. */
    static <T> T parse(T options, List<String> arguments) {
        try {
            new CommandLine(options).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
            return options;
        } catch (CommandLine.ParameterException misuse) {
            throw new IllegalArgumentException(misuse.getMessage(), misuse);
        }
    }

    /** The storage of the selected cluster, or of the folder's embedded programs if there is none. */
    static RunStorage storage(Terminal terminal) {
        return RunStorage.of(terminal.hasCluster() ? terminal.mobula() : terminal.embedded());
    }

    static RecordJournal journal(Terminal terminal) {
        return RecordJournal.ofAllProjects(storage(terminal));
    }
}
