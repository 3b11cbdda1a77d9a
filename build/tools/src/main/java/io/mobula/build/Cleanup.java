package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Stops the child processes and undoes temporary changes when the JVM ends, also after Ctrl-C. */
final class Cleanup {
    private static final long STOP_SECONDS = 30;
    private static final Deque<Work> UNDO = new ConcurrentLinkedDeque<>();

    private static final Thread HOOK = new Thread(Cleanup::run);

    private Cleanup() {}

    static void install() {
        Runtime.getRuntime().addShutdownHook(HOOK);
    }

    /** Never returns once the JVM ends, so that no further program starts and no failure is reported. */
    static void blockIfEnding() {
        while (HOOK.getState() != Thread.State.NEW && !HOOK.equals(Thread.currentThread())) LockSupport.park();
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

    /** Asks the child processes and their children to end, and waits for them. */
    static void stopChildren() {
        List<ProcessHandle> processes = ProcessHandle.current().descendants().toList();
        processes.forEach(ProcessHandle::destroy);
        for (ProcessHandle process : processes)
            process.onExit()
                    .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                    .join();
    }

    private static void run() {
        stopChildren();
        UNDO.forEach(Work::succeeds);
    }
}
