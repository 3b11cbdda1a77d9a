package io.mobula.cli.slurm;

import io.mobula.discovery.Slurm;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Builds the {@code srun} commands that run a process on the machines of this job. */
record JobSteps(Slurm slurm) {
    /** Variables with which srun would divide the allocation among many tasks, as a program with MPI needs it. */
    private static final Pattern DIVIDING = Pattern.compile(
            "(SLURM|SRUN)_(NTASKS.*|NPROCS|.*_PER_(TASK|GPU|CPU|NODE)|GPUS.*|.*GRES|.*_BIND.*|DISTRIBUTION|EXACT|EXCLUSIVE|HINT)");

    /** Runs the command once on each machine. For {@link Slurm#run}. */
    List<String> onAll(int machines, List<String> command) {
        var words = new ArrayList<>(srun(machines));
        words.add("--gres=none");
        words.addAll(command);
        return words;
    }

    /** Runs the command with the whole share. One step for all machines would get equally many GPUs on each. */
    List<String> on(Share share, List<String> command) {
        var words = new ArrayList<>(List.of("env"));
        for (String variable : slurm.environment().keySet())
            if (DIVIDING.matcher(variable).matches()) words.addAll(List.of("-u", variable));
        words.addAll(srun(1));
        words.addAll(List.of("--nodelist=" + share.machine(), "--cpu-bind=none"));
        words.add(share.gpus() == 0 ? "--gres=none" : "--gpus=" + share.gpus());
        words.addAll(command);
        return words;
    }

    private List<String> srun(int machines) {
        return List.of(
                "srun",
                "--jobid=" + slurm.ownJob(),
                "--job-name=mobula",
                "--nodes=" + machines,
                "--ntasks=" + machines,
                "--mem=0", // all memory of the job
                "--overlap",
                "--mpi=none",
                "--export=ALL");
    }
}
