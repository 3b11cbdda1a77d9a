package io.mobula.python.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.python.project.Launch;
import io.mobula.python.protocol.MessageSocket;
import io.mobula.run.host.LastingFolder;
import io.mobula.workflow.folder.LocalFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The Python process that forks workers, reports their ends, and kills them when this JVM is gone. Thread safe. */
final class ParentProcess {
    /** The system's libraries on macOS do not survive a fork, so each worker is a new interpreter there. */
    private static final boolean FORKS = Boolean.parseBoolean(System.getProperty(
            "mobula.python.fork", String.valueOf(!System.getProperty("os.name").startsWith("Mac"))));

    /** A Unix socket's path may have about 100 bytes. */
    private static final int MAX_FOLDER_CHARS = 55;

    private static final int MAX_LOG_CHARS = 4_000;

    /** A process of this parent, and how it has ended. */
    record Child(MessageSocket socket, CompletableFuture<Long> pid, CompletableFuture<String> end) {}

    private final Launch launch;
    private final Libraries libraries;
    private final List<String> imported;
    private final LastingFolder home;
    /** In a temporary folder, because the home may have a long path, or lie on a network's disk. */
    private final Path socket;

    private final Process process;
    private final CompletableFuture<Boolean> isReady = new CompletableFuture<>();
    private final Queue<Child> starting = new ConcurrentLinkedQueue<>();
    private final Map<Long, Child> children = new ConcurrentHashMap<>();

    /** Why the process has ended; null until then. */
    private volatile @Nullable String end;

    ParentProcess(Launch launch, Map<String, String> moreVariables) throws IOException {
        this.launch = launch;
        libraries = Libraries.of(launch);
        imported = FORKS ? libraries.modules() : List.of();
        String temporary =
                Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath().toString();
        home = LastingFolder.create("python");
        socket = Path.of(
                temporary.length() <= MAX_FOLDER_CHARS ? temporary : "/tmp",
                "mobula-python-" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits()),
                "socket");
        try {
            Files.createDirectory(
                    socket.resolveSibling(""),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.createSymbolicLink(home().resolve("socket"), socket);
            process = builder(moreVariables).start();
        } catch (IOException failure) {
            deleteFolders();
            throw failure;
        }
        Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("mobula-python-parent")
                .start(this::follow);
    }

    private ProcessBuilder builder(Map<String, String> moreVariables) throws IOException {
        var words = new ArrayList<>(List.of(
                launch.interpreter().toString(),
                PackageCopy.into(home()).toString(),
                FORKS ? "fork" : "spawn",
                launch.folder().toString()));
        words.addAll(launch.preload());
        imported.forEach(module -> words.add("?" + module));
        var builder = new ProcessBuilder(words)
                .directory(launch.folder().toFile())
                .redirectError(home().resolve("log").toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeAll(List.of(ProcessVariables.TOKEN, ProcessVariables.JOB_TOKEN));
        launch.program().unset().forEach(variables::remove);
        variables.remove("PYTHONDONTWRITEBYTECODE"); // uv writes no bytecode, so each import would compile again
        variables.remove("PYTHONSAFEPATH"); // the package lies beside the script
        variables.put("PYTHONUNBUFFERED", "1");
        variables.putIfAbsent("PYTHONIOENCODING", "utf-8:backslashreplace");
        variables.putAll(launch.variables());
        variables.putAll(moreVariables);
        return builder;
    }

    Child fork() throws IOException, InterruptedException {
        try {
            if (!isReady.get()) throw new IOException(end);
            Child child = connect();
            try {
                child.pid().get();
            } catch (InterruptedException | ExecutionException failure) {
                var _ = child.pid().thenAccept(this::kill);
                child.socket().close();
                throw failure;
            }
            return child;
        } catch (ExecutionException refused) {
            throw new IOException(Objects.requireNonNull(refused.getCause()).getMessage(), refused);
        }
    }

    Libraries libraries() {
        return libraries;
    }

    /** Whether workers have imported libraries that this process lacks, or the system has deleted its socket. */
    boolean isOutdated() {
        if (isReady.getNow(false) && Files.notExists(socket)) return true;
        return FORKS && libraries.modules().size() > imported.size();
    }

    /** Whether another parent may succeed where this one has failed. */
    boolean failedByChance() {
        return isReady.getNow(false) || !imported.isEmpty();
    }

    /** The parent groups the connections in their order, so an interrupt must not come between them. */
    private synchronized Child connect() throws IOException {
        if (end != null) throw new IOException(end);
        var address = UnixDomainSocketAddress.of(socket);
        SocketChannel messages = SocketChannel.open(StandardProtocolFamily.UNIX);
        SocketChannel output = SocketChannel.open(StandardProtocolFamily.UNIX);
        SocketChannel errors = SocketChannel.open(StandardProtocolFamily.UNIX);
        var child = new Child(
                new MessageSocket(messages, output, errors), new CompletableFuture<>(), new CompletableFuture<>());
        starting.add(child);
        try {
            // Channels that do not block ignore interrupts, and those to a Unix socket connect at once.
            if (messages.connect(address) && output.connect(address) && errors.connect(address)) return child;
            throw new IOException("the parent process accepts no connection");
        } catch (IOException failure) {
            child.socket().close();
            end = "the parent process accepts no connection: " + failure.getMessage();
            process.destroy();
            throw failure;
        }
    }

    void kill(long pid) {
        order("kill " + pid);
    }

    void interrupt(long pid) {
        order("interrupt " + pid);
    }

    private synchronized void order(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException parentEnded) {
            // The thread that follows the parent kills its children.
        }
    }

    boolean hasEnded() {
        return end != null;
    }

    boolean hasChildren() {
        return !hasEnded() && (!starting.isEmpty() || !children.isEmpty() || !isReady.isDone());
    }

    synchronized boolean stopIfUnused() {
        if (hasChildren()) return false;
        end = "it was stopped";
        process.destroy();
        return true;
    }

    private void follow() {
        try (BufferedReader reports = process.inputReader(UTF_8)) {
            for (String line; (line = reports.readLine()) != null; )
                if (line.startsWith("mobula ")) handle(line.substring("mobula ".length()));
        } catch (IOException stopped) {
            // The same as the end of the reports.
        } finally {
            ended();
        }
    }

    private void handle(String report) {
        String[] words = report.split(" ", 3);
        switch (words[0]) {
            case "ready" -> isReady.complete(true);
            case "started" -> {
                Child child = starting.element();
                children.put(Long.valueOf(words[1]), child);
                starting.remove().pid().complete(Long.valueOf(words[1]));
            }
            case "ended" -> ended(Long.parseLong(words[1]), "has ended with " + words[2]);
            default -> starting.remove().pid().completeExceptionally(new IOException("the system has " + report));
        }
    }

    private void ended(long pid, String how) {
        Child child = Objects.requireNonNull(children.remove(pid));
        child.end().complete(how);
        child.socket().processEnded();
    }

    private void ended() {
        int code = process.onExit().join().exitValue();
        synchronized (this) {
            end = "it has ended with exit code " + code + log();
        }
        for (long pid : children.keySet()) {
            ProcessHandle.of(pid).ifPresent(orphan -> {
                List<ProcessHandle> descendants = orphan.descendants().toList();
                orphan.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
            });
            ended(pid, "was killed, because its parent process has ended with exit code " + code);
        }
        starting.forEach(child -> child.pid().completeExceptionally(new IOException(end)));
        deleteFolders();
        if (!isReady.isDone() && !imported.isEmpty()) libraries.giveUp();
        isReady.complete(false);
    }

    private String log() {
        try {
            String text = new String(Files.readAllBytes(home().resolve("log")), UTF_8).strip();
            return text.isEmpty()
                    ? ""
                    : ": " + text.lines().toList().getLast() + "\n"
                            + text.substring(Math.max(0, text.length() - MAX_LOG_CHARS));
        } catch (IOException deleted) {
            return "";
        }
    }

    Path home() {
        return home.path();
    }

    Launch launch() {
        return launch;
    }

    private void deleteFolders() {
        home.close();
        delete(socket.resolveSibling(""));
    }

    /** Deletes a folder of the parent or of a worker. */
    static void delete(Path folder) {
        try {
            LocalFiles.delete(folder);
        } catch (IOException | UncheckedIOException deleted) {
            // The parent deletes the folder itself, unless it is killed.
        }
    }
}
