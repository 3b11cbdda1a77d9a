package io.mobula.bench;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Gives the command {@code mobula} warm JVMs of its own, which end with the measured cluster. */
final class WarmJvms {
    /** The first call leaves no JVM behind. */
    private static final int CALLS_UNTIL_WARM = 2;

    private static final long END_LIMIT_SECONDS = 10;

    private WarmJvms() {}

    /** @param commands run in the folder, and start the JVMs */
    static Server beside(Server cluster, Path folder, List<List<String>> commands) throws IOException {
        Path home = folder.resolve("warm").toAbsolutePath();
        var environment = new HashMap<>(cluster.environment());
        environment.put("XDG_RUNTIME_DIR", home.toString());
        boolean isWarm = false;
        try {
            Files.createDirectory(home);
            for (List<String> command : commands)
                for (int call = 0; call < CALLS_UNTIL_WARM; call++)
                    ChildProcess.isolated(command, environment, folder).finish();
            isWarm = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The start of the warm JVMs was interrupted.");
        } finally {
            if (!isWarm) cluster.close();
        }
        return new Server(cluster.address(), environment, () -> {
            try (cluster) { // deletes the folder
                end(home);
            }
        });
    }

    /** A warm JVM ends when its pipe is deleted. */
    private static void end(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            for (Path pipe : files.filter(file -> file.endsWith("calls")).toList()) {
                System.err.print(Files.readString(pipe.resolveSibling("log"))); // names the calls that were not warm
                Files.delete(pipe);
                for (String pid : Files.readAllLines(pipe.resolveSibling("pid")))
                    ProcessHandle.of(Long.parseLong(pid))
                            .ifPresent(jvm -> jvm.onExit()
                                    .completeOnTimeout(jvm, END_LIMIT_SECONDS, TimeUnit.SECONDS)
                                    .join());
            }
        }
    }
}
