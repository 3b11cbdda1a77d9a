package io.mobula.api.spi.command;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds a command to the {@code mobula} tool, for example {@code mobula serve}. The tool finds implementations with
 * {@link java.util.ServiceLoader}.
 *
 * <p>The tool itself handles the options that select the cluster ({@code --address}, {@code --dir}) and passes all
 * others to the command. Thread safety: one thread uses a command.
 */
public interface CommandProvider {
    /**
     * The name of the command: the word after {@code mobula}. If the tool has a command of its own with this name, that
     * one runs.
     */
    String name();

    /** A description in one line, for {@code mobula --help}. */
    String summary();

    /** The arguments of the command, with examples, for its {@code --help}. Each element is one line. */
    List<String> usage();

    /**
     * The whole text of {@code --help}, for a command whose actions each have their own help. The tool adds its own
     * options at the end. If this is empty, the tool prints {@link #summary} and {@link #usage}.
     */
    default Optional<String> help(HelpRequest request) {
        return Optional.empty();
    }

    /**
     * A call of the command with {@code --help}.
     *
     * @param arguments the other words after the name of the command
     * @param columns the longest line that fits the terminal
     * @param coloured whether the text may have ANSI styles
     */
    record HelpRequest(List<String> arguments, int columns, boolean coloured) {
        public HelpRequest {
            arguments = List.copyOf(arguments);
        }
    }

    /**
     * Runs the command.
     *
     * <p>Failure: if it throws an {@code IllegalArgumentException}, the tool prints the message and exits with 2; for
     * any other {@code RuntimeException} it exits with 1.
     *
     * @param arguments the words after the name of the command
     * @return the exit code: 0 for success, 1 for a failure, 2 for wrong arguments
     */
    int run(List<String> arguments, Terminal terminal);

    /** The terminal and the cluster that a command works with. */
    interface Terminal {
        /** Standard output, for the result of the command. Everything else goes to {@link #err}. */
        PrintWriter out();

        PrintWriter err();

        /** Prints a table that fits the width of the terminal. Columns of numbers are aligned to the right. */
        void table(List<String> titles, List<List<String>> rows);

        /** A session with the selected cluster. The first call connects; the tool closes the session at the end. */
        Mobula mobula();

        /** Lets the nodes copy this folder, in place of any earlier one. Call it before {@link #mobula} and {@link #another}. */
        default void offer(Path folder) {}

        /**
         * Adds a change that the command has made to the cluster's audit log. Does nothing for an embedded session.
         *
         * @param operation the id of the same operation in the control API, such as {@code cancelRun}
         */
        default void recordChange(String operation, String subject) {}

        /** Takes the facts for a program that has started the command. By default, nobody reads them. */
        default CommandOutcome outcome() {
            return new CommandOutcome();
        }

        /** The project that the user has chosen with an option or a variable. */
        default Optional<ProjectName> chosenProject() {
            return Optional.empty();
        }

        /**
         * A further terminal with a session of its own, which the tool also closes at the end. The session gets the class path
         * of the thread that first asks for it.
         *
         * @param project empty for the project of this terminal
         */
        default Terminal another(Optional<ProjectName> project) {
            if (project.isPresent()) throw new UnsupportedOperationException("This terminal has only one project");
            return this;
        }

        /** The variables with which a child process connects to the cluster or the folder of the open session. */
        default Map<String, String> sessionVariables() {
            throw new UnsupportedOperationException("Only this process can use the session of this terminal");
        }

        /** From now on, Ctrl-C runs the action and does not end the command. */
        default void onInterrupt(Runnable action) {}

        /** Whether a cluster is selected: by an address, or because one runs from the folder. */
        default boolean hasCluster() {
            return true;
        }

        /** An embedded session that uses the selected folder. A command calls either this or {@link #mobula}. */
        default Mobula embedded() {
            return mobula();
        }
    }
}
