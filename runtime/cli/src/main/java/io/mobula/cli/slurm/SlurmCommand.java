package io.mobula.cli.slurm;

import io.mobula.cli.FolderOption;
import io.mobula.cli.StatusNodeCounter;
import io.mobula.cli.Subcommand;
import io.mobula.cli.cluster.StopSignal;
import java.util.List;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "slurm",
        description = {
            "Run a cluster in an allocation of Slurm, and a command on it.",
            "",
            "Starts a node on each machine of the allocation, with its CPUs, memory and GPUs. The cluster stops when"
                    + " COMMAND ends. DIR must be on a shared file system. The next allocation continues the runs and"
                    + " the saved sweeps that DIR has."
        },
        footer = {"", "Example:", "", "  sbatch --nodes 4 --exclusive --wrap 'mobula slurm python sweep.py'"})
public final class SlurmCommand extends Subcommand implements Callable<Integer> {
    @Mixin
    private FolderOption folder;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting for every node. Can be repeated.")
    private List<String> overrides = List.of();

    @Parameters(
            paramLabel = "COMMAND",
            parameterConsumer = AllRemaining.class,
            description = "A command with its arguments. Without one, the cluster runs until the allocation ends.")
    private List<String> program = List.of();

    /** Leaves the options after the first word of the user's command to that command. */
    static final class AllRemaining implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> remaining, ArgSpec parameter, CommandSpec command) {
            parameter.setValue(List.copyOf(remaining).reversed());
            remaining.clear();
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        var settings = new NodeSettings(folder.folder(), overrides);
        var counter = new StatusNodeCounter(services.status().get(), settings.folder());
        try (var stop = new StopSignal()) {
            return new AllocationRun(settings, counter, stop, console.err()::println).run(program);
        }
    }
}
