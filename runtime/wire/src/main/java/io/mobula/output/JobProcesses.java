package io.mobula.output;

import io.mobula.api.spi.system.ProcessTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Records the processes that a node has started for jobs, each in its own folder. After a node was killed, its processes take a moment to end. The node's next process or its supervisor then waits here until they have ended, and kills those that take too long.
 */
public final class JobProcesses {
    /** Folder in the node's data folder that contains the folders of these processes. */
    public static final String FOLDER = "executors";

    /** File with the id and the start time of the process. */
    public static final String RECORD = "process";

    private JobProcesses() {}

    /** Records a process in its own folder. */
    public static void save(Path folder, ProcessHandle process) throws IOException {
        Files.writeString(folder.resolve(RECORD), process.pid() + " " + startedMillis(process));
    }

    /**
     * Waits until all processes of the node have ended.
     *
     * @param node data folder of the node
     * @param patience time in which they may end by themselves; after that they are killed
     */
    public static void awaitEnd(Path node, Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        for (ProcessHandle process : running(node)) {
            try {
                process.onExit().get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | ExecutionException stays) {
                ProcessTrees.descendants(process).forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                process.onExit().join();
            }
        }
    }

    private static List<ProcessHandle> running(Path node) {
        Path all = node.resolve(FOLDER);
        if (!Files.isDirectory(all)) return List.of();
        try (Stream<Path> folders = Files.list(all)) {
            return folders.flatMap(folder -> recorded(folder).stream()).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static Optional<ProcessHandle> recorded(Path folder) {
        try {
            String[] fields = Files.readString(folder.resolve(RECORD)).split(" ", 2);
            long started = Long.parseLong(fields[1]);
            return ProcessHandle.of(Long.parseLong(fields[0])).filter(process -> startedMillis(process) == started);
        } catch (IOException | RuntimeException none) {
            return Optional.empty(); // no process was started there, or the node is deleting the folder
        }
    }

    /** The start time, which distinguishes the process from a later one with the same id. */
    private static long startedMillis(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
