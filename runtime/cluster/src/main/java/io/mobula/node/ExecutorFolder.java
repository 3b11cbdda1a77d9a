package io.mobula.node;

import io.mobula.output.JobProcesses;
import io.mobula.system.FileTrees;
import io.mobula.watch.SpanRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/** The data folder of one executor. It is deleted when the executor exits; the output of tasks stays in the node's folder. */
record ExecutorFolder(Path path) {
    static ExecutorFolder of(Path nodesFolder, int number) {
        return new ExecutorFolder(nodesFolder.resolve(JobProcesses.FOLDER).resolve(String.valueOf(number)));
    }

    /** The folder for the output of tasks. Executors use the folder of their node. */
    static Path output(Path dataDir) {
        Path all = dataDir.getParent();
        boolean executors = all != null && all.endsWith(JobProcesses.FOLDER) && all.getParent() != null;
        return (executors ? all.getParent() : dataDir).resolve("output");
    }

    /** Kills the executors that a crashed node left behind, and deletes their folders. */
    static void sweep(Path nodesFolder) throws IOException {
        try {
            JobProcesses.awaitEnd(nodesFolder, Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        new ExecutorFolder(nodesFolder.resolve(JobProcesses.FOLDER)).delete();
    }

    /** Leaves only the files that the node reads: those about the process, and the job's spans. */
    void deleteFilesOfJob() throws IOException {
        Set<String> needed = Set.of(JobProcesses.RECORD, HeartbeatFile.FILE, SpanRing.FILE);
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.toList())
                if (!needed.contains(file.getFileName().toString())) FileTrees.delete(file);
        }
    }

    void delete() throws IOException {
        FileTrees.delete(path);
    }
}
