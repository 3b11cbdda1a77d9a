package io.mobula.cli.cluster;

import io.mobula.api.spi.system.ProcessTrees;
import io.mobula.api.spi.system.SearchPath;
import io.mobula.cli.text.Console;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorLock;
import io.mobula.discovery.SupervisorState;
import io.mobula.discovery.SupervisorState.Phase;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts a cluster in the background: starts the supervisor as a separate process, detached from the terminal, and waits until the cluster is up. */
public final class BackgroundUp {
    private static final long POLL_EVERY_MILLIS = 50;

    private BackgroundUp() {}

    /**
     * Starts the supervisor and waits until all nodes have joined.
     *
     * @param mainClass the class of the {@code mobula} command
     * @param arguments arguments for it, which start {@code mobula cluster up --foreground}
     */
    public static void start(
            ClusterFolder folder, String mainClass, List<String> arguments, StoredWorkWait stored, Console console)
            throws InterruptedException {
        if (SupervisorLock.isHeld(folder)) throw SupervisorLock.alreadyRuns(folder);
        SupervisorState.delete(
                folder); // A killed supervisor leaves its state file, which would look like that of the new one.
        Process supervisor = launch(folder, mainClass, arguments);
        SupervisorState ready;
        try {
            ready = awaitReady(folder, supervisor, console);
        } finally {
            StartReport.read(folder).warnings().forEach(console::line);
        }
        stored.requireAnswers(folder, ready, console);
    }

    private static SupervisorState awaitReady(ClusterFolder folder, Process supervisor, Console console)
            throws InterruptedException {
        try (var progress = new StartProgress(console)) {
            int shown = 0;
            while (true) {
                Optional<SupervisorState> state =
                        supervisor.isAlive() ? SupervisorState.read(folder) : Optional.empty();
                if (state.isPresent() && state.get().phase() == Phase.READY) return state.get();
                if (!supervisor.isAlive()) {
                    DiskCheck.requireRoom(folder.dir()); // then its log may be empty
                    throw new CommandFailed(StartReport.read(folder).failure().orElseGet(() -> failureFromLog(folder)));
                }
                List<String> notices = StartReport.read(folder).progress();
                notices.stream().skip(shown).forEach(progress::show);
                shown = notices.size();
                Thread.sleep(POLL_EVERY_MILLIS);
            }
        }
    }

    private static Process launch(ClusterFolder folder, String mainClass, List<String> arguments) {
        // A session of its own, so that closing the terminal does not end the cluster.
        var command = new ArrayList<>(newSession("/usr/bin:/bin"));
        command.addAll(JvmCommand.small().running(mainClass, arguments));
        try {
            ClusterFiles.createPrivateFolder(folder.logs());
            StartReport.delete(folder);
            return new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.supervisorLog().toFile())
                    .start();
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot start the cluster's supervisor process", failed);
        }
    }

    /** The words that start a program in a session of its own, with a tool from these folders; none without a tool. */
    static List<String> newSession(String folders) {
        return SearchPath.find("setsid", folders)
                .map(setsid -> List.of(setsid.toString()))
                .or(() -> SearchPath.find("perl", folders)
                        .map(perl -> List.of(perl.toString(), "-e", ProcessTrees.PERL_SETSID, "--")))
                .orElse(List.of());
    }

    /** Shows the whole log of a supervisor that has reported no failure, such as one whose JVM could not start. */
    private static String failureFromLog(ClusterFolder folder) {
        try {
            String log = Files.readString(folder.supervisorLog()).strip();
            return log.isEmpty()
                    ? "The cluster's supervisor process ended without an error message."
                    : "The cluster's supervisor process ended. Its log says:\n" + log;
        } catch (IOException unreadable) {
            return "The cluster's supervisor process ended, and its log %s cannot be read: %s."
                    .formatted(folder.supervisorLog(), FileErrors.reason(unreadable));
        }
    }
}
