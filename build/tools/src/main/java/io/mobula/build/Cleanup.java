package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;

/** Stops the child processes and undoes temporary changes when the JVM ends, also after Ctrl-C. */
final class Cleanup {
    private static final long STOP_SECONDS = 30;
    private static final Deque<Work> UNDO = new ConcurrentLinkedDeque<>();

    private Cleanup() {}

    static void install() {
        Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::run));
    }

    /** The work runs after the child processes have ended. The work that was added last runs first. */
    static void atExit(Work undo) {
        UNDO.push(undo);
    }

    static Path temporaryFolder(String purpose) throws IOException {
        return deleteAtExit(Files.createTempDirectory("mobula-" + purpose));
    }

    static Path deleteAtExit(Path folder) {
        atExit(() -> Folders.delete(folder));
        return folder;
    }

    /** Asks the processes to end, and waits for them. */
    static void stop(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        for (ProcessHandle process : processes)
            process.onExit()
                    .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                    .join();
    }

    private static void run() {
        stop(ProcessHandle.current().children().toList());
        UNDO.forEach(Work::succeeds);
    }
}
