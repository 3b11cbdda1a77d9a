package io.mobula.cli.cluster;

import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Stops the cluster of a folder: asks its supervisor to end, and waits until it has. */
public final class ClusterDown {
    private static final Duration LIMIT = Supervisor.STOP_GRACE.plusSeconds(7);

    private ClusterDown() {}

    public static void stop(ClusterFolder folder, Console console) throws InterruptedException {
        if (Files.isDirectory(folder.dir()) && !Files.isExecutable(folder.dir()))
            throw new CommandFailed(
                    "This user has no permission for " + folder.dir() + ". Stop the cluster as its owner.");
        Optional<SupervisorState> state = SupervisorState.ofRunning(folder);
        if (state.isEmpty()) {
            console.line("No cluster runs from " + folder.dir() + ".");
            return;
        }
        Optional<ProcessHandle> supervisor = ProcessHandle.of(state.get().pid());
        if (supervisor.isPresent()) stop(supervisor.get());
        console.line("The cluster has stopped (%s)."
                .formatted(Counts.of(state.get().nodes().size(), "node")));
    }

    private static void stop(ProcessHandle supervisor) throws InterruptedException {
        supervisor.destroy();
        try {
            supervisor.onExit().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException stuck) {
            // Its nodes end when their standard input ends, and the supervisor holds the other end of that pipe.
            supervisor.destroyForcibly();
            throw new CommandFailed(
                    "The cluster's supervisor (process %d) did not stop within %d s, so it was killed. The nodes will now end by themselves."
                            .formatted(supervisor.pid(), LIMIT.toSeconds()),
                    stuck);
        }
    }
}
