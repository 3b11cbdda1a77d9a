package io.mobula.cli.slurm;

import io.mobula.discovery.Slurm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** Scripts in place of Slurm's commands. Each prints its file of answers, and notes its arguments. */
final class FakeSlurm {
    private final Path folder;

    FakeSlurm(Path folder) throws IOException {
        this.folder = folder;
        for (String command : List.of("scontrol", "squeue", "scancel", "sbatch")) {
            Path script = Files.writeString(folder.resolve(command), """
                    #!/bin/sh
                    printf '%s\\n' "$@" >>"$0.arguments"
                    if [ "$2" = hostnames ]; then echo "$3" | tr , '\\n'; elif [ -z "$SQUEUE_PARTITION" ]; then cat "$0.answer"; fi
                    """);
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
            answer(command, "");
        }
        answer("scontrol", "ClusterName = north");
    }

    void answer(String command, String text) throws IOException {
        Files.writeString(folder.resolve(command + ".answer"), text);
    }

    void breakDown(String command) throws IOException {
        Files.delete(folder.resolve(command + ".answer"));
    }

    List<String> arguments(String command) throws IOException {
        return Files.readAllLines(folder.resolve(command + ".arguments"));
    }

    Slurm inJob(int job) {
        return inJob(job, 0);
    }

    /** The user has a variable that would hide all jobs. */
    Slurm inJob(int job, int restarts) {
        return new Slurm(Map.of(
                "PATH",
                folder + ":/usr/bin:/bin",
                "SQUEUE_PARTITION",
                "other",
                "SLURM_JOB_ID",
                Integer.toString(job),
                "SLURM_RESTART_COUNT",
                Integer.toString(restarts)));
    }
}
