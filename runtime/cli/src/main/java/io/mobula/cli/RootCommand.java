package io.mobula.cli;

import io.mobula.cli.control.DrainCommand;
import io.mobula.cli.slurm.SlurmCommand;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

@Command(
        name = "mobula",
        description = "Run Java programs on many machines: tasks, actors and shared objects on a cluster.",
        footer = {
            "",
            "Start a first cluster on this machine:",
            "",
            "  mobula cluster up --nodes 3",
            "  export MOBULA_ADDRESS=...     (printed by the command above)",
            "  mobula status",
            "  mobula run First.java",
            "  mobula submit app.jar",
            "",
            "`mobula demo` shows tasks, tuning, training and serving on a small cluster. In a clone of the source code there are also `mobula example`, `bench`, `install`, `package`, `site`, `test` and `verify`; run each with --help.",
            "",
            "`mobula --with MODULES COMMAND` adds optional modules to a program or a workflow file: data, s3, xgboost, onnx or djl, separated by commas.",
            "",
            "Exit codes: 0 success, 1 failure, 2 wrong usage, 130 ended by Ctrl-C. `mobula run` and `submit` return the exit code of the program."
        },
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = false)
final class RootCommand implements Runnable {
    static final List<Class<?>> COMMANDS = List.of(
            ClusterCommand.class,
            NodeCommand.class,
            SlurmCommand.class,
            StatusCommand.class,
            DrainCommand.class,
            AutoscaleCommand.class,
            RunCommand.class,
            SubmitCommand.class,
            JobsCommand.class,
            LogsCommand.class,
            StopCommand.class,
            FetchCommand.class,
            ActorsCommand.class,
            KeysCommand.class,
            ListCommand.class,
            ExplainCommand.class,
            EventsCommand.class,
            TimelineCommand.class,
            MemoryCommand.class,
            StackCommand.class,
            ProjectCommand.class,
            SecretCommand.class,
            SimCommand.class,
            VersionCommand.class);

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it.
    private boolean help;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "If the command fails, print the stack trace.")
    private boolean verbose;

    static Optional<Class<?>> find(String name) {
        return COMMANDS.stream()
                .filter(command -> command.getAnnotation(Command.class).name().equals(name))
                .findFirst();
    }

    boolean isVerbose() {
        return verbose;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Add a command, such as `mobula status`.");
    }
}
