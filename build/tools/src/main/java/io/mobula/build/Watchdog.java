package io.mobula.build;

import java.time.Duration;
import java.util.List;

/** Kills a process and its descendants, unless it is closed in time. So a hung check fails, and the others go on. */
final class Watchdog implements AutoCloseable {
    private final Process process;
    private final Duration limit;
    private final Thread timer;
    private volatile boolean hasKilled;

    Watchdog(Process process, Duration limit) {
        this.process = process;
        this.limit = limit;
        timer = Thread.startVirtualThread(this::killLater);
    }

    /** Waits for the end of the process, and returns the rest of a sentence about it. */
    String describeEnd() {
        int code = Command.exitCode(process);
        return hasKilled
                ? "was killed after " + limit.toSeconds() + " s."
                : "has ended with the exit code " + code + ".";
    }

    private void killLater() {
        try {
            Thread.sleep(limit);
        } catch (InterruptedException closed) {
            return;
        }
        hasKilled = true;
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        timer.interrupt();
    }
}
