package io.mobula.bench;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The running server of a system. Closing it stops the server.
 *
 * @param address its port on loopback, or whatever else its programs take to find it
 * @param environment variables that its programs need
 */
record Server(String address, Map<String, String> environment, Closeable process) implements Closeable {
    /** The words that the servers in {@code benchmarks/programs} print when they accept programs. */
    static final String READY = "The server is ready";

    /** For a system without a server. */
    static final Server NONE = new Server("", Map.of(), () -> {});

    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Runs its arguments, and sends them SIGTERM at the end of the input. So a server also ends if this JVM is killed. */
    private static final String UNTIL_INPUT_ENDS =
            "exec 3<&0; (read -r line <&3; kill $$) & exec \"$@\" </dev/null >&2";

    @FunctionalInterface
    interface Starter {
        /** Starts a server that keeps its files in this empty folder. */
        Server start(Path folder) throws IOException, InterruptedException;
    }

    /** A server that has printed the line which says that it is ready. */
    record Ready(String line, Map<String, String> environment, Closeable process) {
        Server at(int port) {
            return at(_ -> Integer.toString(port));
        }

        Server at(UnaryOperator<String> addressInLine) {
            return new Server(addressInLine.apply(line), environment, process);
        }
    }

    /** Runs a command in a folder, and waits until it prints this text. */
    static Ready start(List<String> command, Map<String, String> environment, Path folder, String readyText)
            throws IOException, InterruptedException {
        List<String> watched = new ArrayList<>(List.of("sh", "-c", UNTIL_INPUT_ENDS, "sh"));
        watched.addAll(command);
        ChildProcess server = ChildProcess.isolated(watched, environment, folder);
        try {
            for (long start = System.nanoTime(); System.nanoTime() - start < START_LIMIT.toNanos(); ) {
                Optional<String> line = server.errors().stream()
                        .filter(each -> each.contains(readyText))
                        .findFirst();
                if (line.isPresent()) return new Ready(line.get(), environment, server::close);
                if (!server.process().isAlive()) break;
                Thread.sleep(POLL_INTERVAL);
            }
            throw server.failure("The server has not started.");
        } catch (IOException | InterruptedException e) {
            server.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        process.close();
    }
}
