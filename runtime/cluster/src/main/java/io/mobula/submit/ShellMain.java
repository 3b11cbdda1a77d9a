package io.mobula.submit;

import io.mobula.api.spi.system.ProcessTrees;
import io.mobula.system.Threads;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The main class of a job that is a shell command. Unpacks the working directory, runs the command, and ends the
 * command's processes when the job is stopped or its node ends (JOB-3).
 */
public final class ShellMain {
    private static final int NOT_STARTED = 126;

    /** The time that the command's processes get to end. Shorter than the time that this process gets itself. */
    private static final Duration GRACE = Duration.ofSeconds(4);

    private static final Duration LOOK_EVERY = Duration.ofMillis(20);

    private ShellMain() {}

    /** @param arguments the zip file with the working directory or an empty text, the command, then flags for a driver's JVM */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        DriverMain.endWithNode();
        Path folder = Path.of("").toAbsolutePath();
        try {
            if (!arguments[0].isEmpty()) WorkingDirectory.unpack(Path.of(arguments[0]), folder);
            var java = new JarCommand(
                    List.of(arguments).subList(2, arguments.length), System.getProperty("java.class.path"));
            ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", java.withMobula(arguments[1], folder))
                    .inheritIO()
                    .redirectInput(new File("/dev/null"));
            System.exit(start(shell).waitFor());
        } catch (IOException e) {
            try (var log = new FileOutputStream(FileDescriptor.err)) {
                log.write(("mobula: the command was not started: " + e.getMessage() + "\n")
                        .getBytes(StandardCharsets.UTF_8));
            }
            System.exit(NOT_STARTED);
        }
    }

    /** Holds a lock that the shutdown hook takes too, so that no process starts after the hook has looked for them. */
    private static synchronized Process start(ProcessBuilder shell) throws IOException {
        try {
            Runtime.getRuntime()
                    .addShutdownHook(Threads.platform("mobula-stop-command").unstarted(ShellMain::endCommand));
        } catch (IllegalStateException exiting) {
            throw new IOException("the job was stopped", exiting);
        }
        return shell.start();
    }

    /** Lists the processes first, because the children of an ended shell no longer descend from this process. */
    private static synchronized void endCommand() {
        List<ProcessHandle> all =
                ProcessTrees.descendants(ProcessHandle.current()).toList();
        all.forEach(ProcessHandle::destroy);
        long end = System.nanoTime() + GRACE.toNanos();
        while (System.nanoTime() - end < 0 && all.stream().anyMatch(ProcessHandle::isAlive))
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
        Stream.concat(all.stream(), all.stream().flatMap(ProcessTrees::descendants))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }
}
