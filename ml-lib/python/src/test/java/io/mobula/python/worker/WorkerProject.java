package io.mobula.python.worker;

import io.mobula.api.Task;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The project in {@code src/test/resources/worker}. */
final class WorkerProject {
    static final Path FOLDER = Path.of("src/test/resources/worker");
    static final PythonProject CODE = Python.project(FOLDER, "python3").preload("numpy.random");

    private WorkerProject() {}

    static <T> Task<T> task(Class<T> result, String function, Object... arguments) {
        return CODE.function("work:" + function).task(result, arguments);
    }

    /** Waits until {@code spin} runs. Returns the worker, its parent, and its two children. */
    static List<ProcessHandle> spinning(Path note) throws IOException, InterruptedException {
        while (!Files.exists(note)) Thread.sleep(10);
        return Stream.of(Files.readString(note).split(" ", -1))
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .toList();
    }

    /** A process that nobody has reaped yet counts as ended; it has no command. */
    static void awaitEnd(ProcessHandle process) throws InterruptedException {
        while (process.isAlive() && process.info().command().isPresent()) Thread.sleep(10);
    }
}
