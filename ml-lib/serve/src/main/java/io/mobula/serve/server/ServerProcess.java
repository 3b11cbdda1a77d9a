package io.mobula.serve.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Gpus;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.run.host.ByteTail;
import io.mobula.run.host.ProcessGroup;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.workflow.container.Container;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The running program of a server with all its children. They end when it is closed, or when this JVM dies. Thread safety: any thread. */
final class ServerProcess implements AutoCloseable {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(?:(HOST|PORT)\\b|\\{(HOST|PORT)})");
    private static final int MAX_TAIL_BYTES = 2_000;
    private static final int MAX_COPIED_BYTES = 16 << 20;

    /** How long the rest of the output may take after the processes have ended. */
    private static final Duration OUTPUT_LIMIT = Duration.ofSeconds(1);

    private static final Duration STOP_POLL = Duration.ofMillis(100);

    private final String program;
    private final ReservedPort port;
    private final ProcessGroup group;
    private final Optional<Container> container;
    private final Process process;
    private final Thread printer;

    /** The end of the output, with its secrets masked. Guarded by itself. */
    private final ByteTail tail = new ByteTail(MAX_TAIL_BYTES);

    /** Guarded by this object. */
    private boolean closed;

    /** Must run in the replica's factory, whose GPUs and whose output the program gets. */
    static ServerProcess start(ServerPlan plan, RunningFactory replica) throws IOException, InterruptedException {
        ReservedPort port = ReservedPort.take();
        try {
            ProcessGroup group = ProcessGroup.openLasting();
            try {
                return new ServerProcess(plan, replica, port, group);
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                group.close();
                throw failure;
            }
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
            port.close();
            throw failure;
        }
    }

    private ServerProcess(ServerPlan plan, RunningFactory replica, ReservedPort port, ProcessGroup group)
            throws IOException, InterruptedException {
        this.program = plan.words().getFirst();
        this.port = port;
        this.group = group;
        Path folder = Files.createDirectory(group.folder().resolve("work"));
        for (Path file : replica.files().values()) place(file, folder.resolve(file.getFileName()));

        var builder = new ProcessBuilder().directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().remove(ProcessVariables.TOKEN);
        builder.environment().remove(ProcessVariables.JOB_TOKEN);
        Map<String, String> variables = plan.image().isPresent() ? new TreeMap<>() : builder.environment();
        variables.putIfAbsent("PYTHONUNBUFFERED", "1");
        variables.putAll(Gpus.current().environment());
        variables.putAll(replica.variables());
        container = plan.image().isEmpty()
                ? Optional.empty()
                : Optional.of(Container.prepare(replica.image().orElseThrow(), plan.sharedMemory(), folder, variables)
                        .serving(port.number(), plan.resources()));
        boolean hasOwnNetwork = container.filter(Container::hasOwnNetwork).isPresent();
        variables.put("HOST", hasOwnNetwork ? "0.0.0.0" : ReservedPort.LOOPBACK);
        variables.put("PORT", Integer.toString(port.number()));
        builder.command(
                plan.words().stream().map(word -> filled(word, variables)).toList());

        process = container.isPresent() ? container.get().start(builder, group) : group.start(builder);
        process.getOutputStream().close();
        printer = Thread.ofPlatform()
                .daemon()
                .name("mobula-server-" + replica.id())
                .start(this::print);
    }

    private static String filled(String word, Map<String, String> variables) {
        return PLACEHOLDER
                .matcher(word)
                .replaceAll(found -> variables.get(found.group(1) == null ? found.group(2) : found.group(1)));
    }

    /** Gives the replica its own folders, and its own copies of small files. */
    private static void place(Path source, Path target) throws IOException {
        try (Stream<Path> all = Files.walk(source)) {
            for (Path path : all.toList()) {
                Path twin = target.resolve(source.relativize(path));
                if (Files.isDirectory(path)) Files.createDirectories(twin);
                else if (Files.size(path) <= MAX_COPIED_BYTES) Files.copy(path, twin);
                else share(path, twin);
            }
        }
    }

    /** Hard links cost no space for a large model, and a container sees them without a further mount. */
    private static void share(Path file, Path twin) throws IOException {
        if (!file.toFile().setReadOnly()) throw new IOException(file + " cannot be made read-only");
        try {
            Files.createLink(twin, file);
        } catch (FileSystemException | UnsupportedOperationException withoutLinks) {
            Files.copy(file, twin);
        }
    }

    /** Runs on a thread that the factory has started, so the lines belong to the replica's output. */
    private void print() {
        var shown = new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                System.out.write(bytes, offset, length);
                synchronized (tail) {
                    tail.write(bytes, offset, length);
                }
            }
        };
        try (InputStream output = process.getInputStream();
                var masked = new MaskedStream(shown)) {
            output.transferTo(masked);
        } catch (IOException ended) {
            // The pipe was closed with the process.
        }
    }

    String program() {
        return program;
    }

    long pid() {
        return process.pid();
    }

    int port() {
        return port.number();
    }

    /** Returns whether the program has ended within this time. */
    boolean endsWithin(Duration limit) throws InterruptedException {
        return process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    CompletableFuture<?> end() {
        return process.onExit();
    }

    /** How the program has ended, as a part of a sentence. */
    String howEnded() {
        return "its server " + program + " ended with exit code " + process.exitValue();
    }

    /** Further lines for the message of a failed start. Call it after {@link #close}. */
    String lastOutput() {
        String hint = container.map(used -> used.hint(process.exitValue())).orElse("");
        synchronized (tail) {
            String text = new String(tail.toBytes(), UTF_8).strip();
            return hint + (text.isEmpty() ? "" : "\nIts last output:\n" + (tail.dropped() > 0 ? "…" : "") + text);
        }
    }

    /** Asks all processes to end, and waits until they have, or until another thread calls {@link #close}. */
    void stop() throws InterruptedException {
        synchronized (this) {
            group.askToEnd();
        }
        process.waitFor();
        while (hasProcesses()) Thread.sleep(STOP_POLL);
    }

    private synchronized boolean hasProcesses() {
        return group.hasProcesses();
    }

    /** Returns when all processes have ended. An interrupt does not end the wait. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        closed = true;
        try (port) {
            group.close();
        }
        try {
            var _ = printer.join(OUTPUT_LIMIT);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
