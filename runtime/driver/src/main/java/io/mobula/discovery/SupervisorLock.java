package io.mobula.discovery;

import io.mobula.api.spi.system.ProcessLock;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** File lock that allows one supervisor for each cluster folder, or one command that works on its hosts. The operating system releases it when the process ends for any reason. */
public final class SupervisorLock implements AutoCloseable {
    private final ProcessLock lock;

    private SupervisorLock(ProcessLock lock) {
        this.lock = lock;
    }

    /** Takes the lock, or throws if another process has it. */
    public static SupervisorLock take(ClusterFiles folder) {
        return tryTake(folder).orElseThrow(() -> alreadyRuns(folder));
    }

    public static CommandFailed alreadyRuns(ClusterFiles folder) {
        return new CommandFailed(
                "A cluster already runs from %s. Stop it with `mobula cluster down`, or choose another folder with --dir."
                        .formatted(folder.dir()));
    }

    /** Takes the lock; empty if another process has it. */
    public static Optional<SupervisorLock> tryTake(ClusterFiles folder) {
        try {
            return ProcessLock.tryTake(folder.lock()).map(SupervisorLock::new);
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot lock " + folder.lock(), failed);
        }
    }

    public static boolean isHeld(ClusterFiles folder) {
        if (!Files.exists(folder.lock())) return false;
        Optional<SupervisorLock> mine = tryTake(folder);
        mine.ifPresent(SupervisorLock::close);
        return mine.isEmpty();
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot release the lock of the cluster's folder", failed);
        }
    }
}
