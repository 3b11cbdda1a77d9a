package io.mobula.apirelay;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The JVM of the control API's server. It starts when a connection needs it, also after it has died, and ends when its
 * standard input does. Thread safety: any thread.
 */
public final class ServerProcess implements AutoCloseable {
    /** On the server's standard input: it shall run triggers and other duties. Any other byte ends that. */
    public static final int IN_CHARGE = '1';

    private static final int NOT_IN_CHARGE = '0';
    private static final Logger LOG = LazyLogger.of(ServerProcess.class);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(3);

    /** The least time between two starts, so that a server that cannot start does not take the node's CPUs. */
    private static final Duration START_INTERVAL = Duration.ofSeconds(5);

    private static final int LONGEST_SOCKET_PATH_BYTES = 100;

    /** Differs between the lives of a node, because the server of the previous one deletes its socket when it ends. */
    private static final String SOCKET = ProcessHandle.current().pid() + ".sock";

    private final Path folder;
    private final Function<Path, ProcessBuilder> command;
    private final Consumer<String> warn;

    private record Started(Process process, Path socket, long startNanos) {}

    // Guarded by this.
    private @Nullable Started started;
    /** The process that was last told that it is in charge. */
    private @Nullable Started inCharge;

    private boolean closed;

    /**
     * Starts nothing yet.
     *
     * @param folder is created for the socket, unless its path is too long for one
     * @param command makes the command for a server that listens on this Unix socket
     * @param warn reports an unexpected end of the server
     */
    public ServerProcess(Path folder, Function<Path, ProcessBuilder> command, Consumer<String> warn) {
        this.folder = folder.toAbsolutePath();
        this.command = command;
        this.warn = warn;
    }

    /** Starts the server without waiting for a connection, and again whenever it has ended. Does not block. */
    public void keepRunning() {
        Threads.virtual("mobula-api-restart").start(() -> {
            while (!isClosed()) {
                try {
                    running().process.onExit().join();
                } catch (IOException e) {
                    if (!isClosed()) LOG.warn("Could not start the server of the control API: {}", e.toString());
                }
                LockSupport.parkNanos(START_INTERVAL.toNanos());
            }
        });
    }

    /** Tells the server whether it runs the cluster's duties, and starts it for that. Call it again after its end. */
    public synchronized void setInCharge(boolean wanted) throws IOException {
        Started next = wanted ? running() : null;
        if (Objects.equals(next, inCharge)) return;
        Started told = next == null ? Objects.requireNonNull(inCharge) : next;
        inCharge = next;
        if (!told.process.isAlive()) return;
        told.process.getOutputStream().write(wanted ? IN_CHARGE : NOT_IN_CHARGE);
        told.process.getOutputStream().flush();
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Connects to the server, and waits for its start if necessary. */
    SocketChannel connect() throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        Started first = running();
        while (true) {
            Started server = running();
            try {
                return SocketChannel.open(UnixDomainSocketAddress.of(server.socket));
            } catch (IOException notListening) {
                boolean failedStart = server.startNanos > first.startNanos && !server.process.isAlive();
                if (failedStart || System.nanoTime() - beginNanos > START_LIMIT.toNanos()) throw notListening;
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    /** The latest process. Starts another if it has ended and {@link #START_INTERVAL} has passed. */
    private synchronized Started running() throws IOException {
        if (closed) throw new IOException("the node is stopping");
        if (started != null
                && (started.process.isAlive() || System.nanoTime() - started.startNanos < START_INTERVAL.toNanos()))
            return started;
        if (started != null) deleteSocket(started.socket);
        Path socket = newSocketPath();
        Process process = command.apply(socket).redirectErrorStream(true).start();
        started = new Started(process, socket, System.nanoTime());
        LOG.info("Started the server of the control API, pid {}", process.pid());
        Threads.daemon("mobula-api-output").start(() -> watch(process));
        return started;
    }

    /** The folder is private, because the server believes the client's address that it reads from the socket. */
    private Path newSocketPath() throws IOException {
        Path socket = folder.resolve(SOCKET);
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_SOCKET_PATH_BYTES)
            return Files.createTempDirectory("mobula-api").resolve(SOCKET);
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        try (var earlier = Files.newDirectoryStream(folder, "*.sock")) {
            for (Path stale : earlier) Files.deleteIfExists(stale);
        }
        return socket;
    }

    private static void deleteSocket(Path socket) {
        try {
            Files.deleteIfExists(socket);
            Files.deleteIfExists(socket.getParent());
        } catch (IOException e) {
            LOG.debug("Could not delete {}", socket, e);
        }
    }

    /** Copies the server's output to the node's log, and reports its end. */
    private void watch(Process process) {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine())
                LOG.warn("control API: {}", line);
        } catch (IOException e) {
            LOG.debug("The output of the control API's server broke off", e);
        }
        int code = process.onExit().join().exitValue();
        if (isClosed()) return;
        warn.accept("The server of the control API ended with exit code " + code
                + ". It starts again when it is needed. If it ran out of memory, raise mobula.api.heap");
    }

    @Override
    public void close() {
        Started last;
        synchronized (this) {
            closed = true;
            last = started;
        }
        if (last == null) return;
        try {
            last.process.getOutputStream().close();
            if (!last.process.waitFor(STOP_LIMIT))
                LOG.info("The server of the control API is killed, because it did not stop in time");
        } catch (IOException e) {
            LOG.debug("Could not close the standard input of the control API's server", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        last.process.destroyForcibly();
        deleteSocket(last.socket);
    }
}
