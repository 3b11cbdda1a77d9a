package io.mobula.discovery;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.system.SearchPath;
import io.mobula.system.CommandFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs Slurm's commands, without a shell. A command that fails throws {@link CommandFailed} with Slurm's message. */
public record Slurm(Map<String, String> environment) {
    /** Variables that would hide jobs from a command, or pass the sizes and devices of this job on to a new one. */
    private static final Pattern WITHHELD = Pattern.compile(
            "(SQUEUE|SCANCEL|SRUN)_.*|SLURM_(?!CONF|JWT).*|SBATCH_(ARRAY_INX|WAIT|CLUSTERS)|CUDA_VISIBLE_DEVICES");

    private static final Pattern JOB = Pattern.compile("(?m)^(\\d+) ([A-Z_]+) (.*)$");

    private static final Set<String> ENDED = Set.of(
            "BOOT_FAIL",
            "CANCELLED",
            "COMPLETED",
            "DEADLINE",
            "FAILED",
            "NODE_FAIL",
            "OUT_OF_MEMORY",
            "PREEMPTED",
            "TIMEOUT");

    /** A job that waits, or that may have processes. */
    public record Job(String id, String state, String name) {
        boolean waits() {
            return List.of("PENDING", "REQUEUE_HOLD", "SPECIAL_EXIT").contains(state);
        }

        public boolean isEnding() {
            return state.equals("COMPLETING");
        }
    }

    public static Slurm ofThisProcess() {
        return new Slurm(System.getenv());
    }

    /** The id of the job in which this process runs. */
    public String ownJob() {
        return Optional.ofNullable(environment.get("SLURM_JOB_ID"))
                .orElseThrow(
                        () -> new CommandFailed(
                                "This command needs an allocation of Slurm. Run it in a script for sbatch, or as in: salloc --nodes 2 mobula slurm"));
    }

    /** The name of this installation. Several may share a file system, and each numbers its own jobs. */
    public String clusterName() {
        return Pattern.compile("(?m)^ClusterName += (\\S+)")
                .matcher(run("scontrol", "show", "config"))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow(() -> new CommandFailed("`scontrol show config` has printed no ClusterName."));
    }

    /** The jobs of this user that have not ended. */
    public List<Job> jobs() {
        return JOB.matcher(run("squeue", "--me", "--all", "--states=all", "--noheader", "--format=%A %T %j"))
                .results()
                .map(line -> new Job(line.group(1), line.group(2), line.group(3)))
                .filter(job -> !ENDED.contains(job.state()))
                .toList();
    }

    public void cancel(String jobName) {
        run("scancel", "--me", "--name=" + jobName);
    }

    @CanIgnoreReturnValue
    public String run(String... command) {
        return run(List.of(command));
    }

    /** Returns the standard output. */
    @CanIgnoreReturnValue
    public String run(List<String> command) {
        String name = command.getFirst();
        var builder = new ProcessBuilder(new ArrayList<>(command));
        builder.command().set(0, find(name).toString());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().keySet().removeIf(WITHHELD.asMatchPredicate());
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            var errors = CompletableFuture.supplyAsync(() -> textOf(process.errorReader()), Thread::startVirtualThread);
            String output = textOf(process.inputReader());
            if (process.onExit().join().exitValue() == 0) return output;
            throw new CommandFailed(
                    "%s has failed with exit code %d: %s".formatted(name, process.exitValue(), errors.join()));
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot run " + name, failed);
        }
    }

    private Path find(String program) {
        return SearchPath.find(program, environment.getOrDefault("PATH", ""))
                .orElseThrow(() -> new CommandFailed(
                        "Slurm's command %s is not on the PATH. Use a machine that has it.".formatted(program)));
    }

    private static String textOf(BufferedReader output) {
        return output.lines().collect(Collectors.joining("\n"));
    }
}
