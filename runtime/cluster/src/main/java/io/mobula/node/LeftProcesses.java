package io.mobula.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds the processes that an ended executor has started, by a variable that they inherit. After a crash, its commands
 * and workers need a moment to end, and may use their GPUs until then. Finds none without {@code /proc}.
 */
record LeftProcesses(String variable) {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    static LeftProcesses withNewVariable() {
        return new LeftProcesses(
                "MOBULA_STARTED_BY_" + UUID.randomUUID().toString().replace("-", ""));
    }

    /** Gives up after a time, because a task may have started a daemon on purpose. */
    void awaitEnd() {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        for (List<ProcessHandle> left = find(); !left.isEmpty(); left = find()) {
            // A process loses its variables before it closes its devices, so each one is followed to its end.
            while (left.stream().anyMatch(LeftProcesses::runs)) {
                if (System.nanoTime() - endNanos > 0) {
                    LazyLogger.of(LeftProcesses.class)
                            .warn(
                                    "The processes {} of an ended job still run. Its GPUs are given to other work now",
                                    left);
                    return;
                }
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
        }
    }

    boolean existBeside(long executorPid) {
        return find().stream().anyMatch(process -> process.pid() != executorPid);
    }

    private List<ProcessHandle> find() {
        return ProcessHandle.allProcesses()
                .filter(process -> read(process, "environ").contains(variable + "="))
                .toList();
    }

    /** False for a zombie, which stays for ever in a container whose first process collects none. */
    private static boolean runs(ProcessHandle process) {
        String status = read(process, "status");
        return process.isAlive() && !(status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n"));
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), ISO_8859_1);
        } catch (IOException endedOrOfAnotherUser) {
            return "";
        }
    }
}
