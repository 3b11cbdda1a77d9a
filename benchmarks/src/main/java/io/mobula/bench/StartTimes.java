package io.mobula.bench;

import io.mobula.api.ActorFactory;
import io.mobula.api.Task;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Start times of tasks and actors, shared through files in a folder. The processes must run on one machine, so that they read the same clock. */
record StartTimes(String folder) {
    private static final String END = "end";

    /** A task that records each of its starts, and waits for the {@link #end}. */
    Task<Integer> task() {
        return () -> {
            recordStart("task");
            while (!Files.exists(Path.of(folder, END))) TimeUnit.MILLISECONDS.sleep(5);
            return 1;
        };
    }

    /** An actor that records each of its starts. */
    ActorFactory<StartTimes> actor() {
        return () -> {
            recordStart("actor");
            return this;
        };
    }

    /** Records that the named task or actor has started in this process now. */
    private void recordStart(String name) throws IOException {
        long now = System.nanoTime();
        Path draft = Files.createTempFile(Path.of(folder), "draft", "");
        Files.writeString(draft, Long.toString(now));
        Files.move(draft, Path.of(folder, name + "-" + ProcessHandle.current().pid()), StandardCopyOption.ATOMIC_MOVE);
    }

    void end() throws IOException {
        Files.createFile(Path.of(folder, END));
    }

    /** Waits until the named task or actor has started in this number of processes. Returns the latest start time. */
    long await(String name, int processes) throws IOException, InterruptedException {
        while (true) {
            List<Path> begun = all(name);
            if (begun.size() >= processes) {
                long latest = Long.MIN_VALUE;
                for (Path one : begun) latest = Math.max(latest, Long.parseLong(Files.readString(one)));
                return latest;
            }
            TimeUnit.MILLISECONDS.sleep(2);
        }
    }

    /** The id of the process in which the named task or actor has started. Call it while there is only one. */
    long pidOf(String name) throws IOException {
        String file = all(name).getFirst().getFileName().toString();
        return Long.parseLong(file.substring(name.length() + 1));
    }

    private List<Path> all(String name) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.filter(file -> file.getFileName().toString().startsWith(name + "-"))
                    .toList();
        }
    }

    void delete() throws IOException {
        FileTrees.delete(Path.of(folder));
    }
}
