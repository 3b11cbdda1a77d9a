package io.mobula.run.host;

import io.mobula.api.CanIgnoreReturnValue;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One program with all processes that it starts, and a private folder for them. They end together: when the group is
 * closed, or when this JVM dies. Confined to one thread.
 */
public final class ProcessGroup implements AutoCloseable {
    /** The time between the request to end and the kill. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** A killed process may need long to give its memory back. */
    private static final Duration KILL_LIMIT = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Set<Thread> ENDING = ConcurrentHashMap.newKeySet();

    /** Linking {@link PosixSpawn} takes time, which only a process with many commands gets back. */
    static final int STARTS_BEFORE_LINKING = 100;

    private static final AtomicLong STARTS = new AtomicLong();

    /** Completes when {@link PosixSpawn} is linked. Commands do not wait for that. */
    static final CompletableFuture<Optional<PosixSpawn>> LINKED = new CompletableFuture<>();

    private final Launcher launcher;
    private final String variable;
    private final Path folder;

    /** Empty on a machine without a shell. */
    private final Optional<Watchdog> watchdog;

    /** Null before the start and after the end. */
    private @Nullable Process program;

    private long startedNanos;

    /** Whether the folder has a script that removes a container. */
    private boolean hasRemoval;

    private Optional<LastingFolder> lasting = Optional.empty();

    private ProcessGroup(Launcher launcher, String variable, Path folder, Optional<Watchdog> watchdog) {
        this.launcher = launcher;
        this.variable = variable;
        this.folder = folder;
        this.watchdog = watchdog;
    }

    /** Makes an empty group. Waits first until the programs of JVMs that have died on this machine are gone. */
    public static ProcessGroup open() throws IOException, InterruptedException {
        return open(Launcher.OF_MACHINE, Watchdog.Listing.OF_MACHINE);
    }

    static ProcessGroup open(Launcher launcher, Watchdog.Listing listing) throws IOException, InterruptedException {
        return openIn(CommandFolders.ofUser(), launcher, listing);
    }

    /** Like {@link #open()}, for a program that may run for months. The group gets a {@link LastingFolder}. */
    public static ProcessGroup openLasting() throws IOException, InterruptedException {
        CommandFolders.ofUser().awaitOrphans(KILL_LIMIT);
        ProcessGroup group =
                openIn(new CommandFolders(LastingFolder.root()), Launcher.OF_MACHINE, Watchdog.Listing.OF_MACHINE);
        try {
            group.lasting = Optional.of(LastingFolder.hold(group.folder));
            return group;
        } catch (IOException failure) {
            group.close();
            throw failure;
        }
    }

    private static ProcessGroup openIn(CommandFolders folders, Launcher launcher, Watchdog.Listing listing)
            throws IOException, InterruptedException {
        folders.awaitOrphans(KILL_LIMIT);
        String id = UUID.randomUUID().toString().replace("-", "").substring(0, 12);
        Optional<Watchdog> watchdog = Files.isExecutable(Launcher.SHELL)
                ? Optional.of(Watchdog.of(id, launcher, listing, folders.prefix()))
                : Optional.empty();
        try {
            Path folder = Path.of(
                    folders.prefix() + id + "-" + watchdog.map(Watchdog::pid).orElse(0L));
            return new ProcessGroup(launcher, Watchdog.VARIABLE + id, Files.createDirectory(folder), watchdog);
        } catch (IOException failure) {
            watchdog.ifPresent(Watchdog::release);
            throw failure;
        }
    }

    /** The private folder of this user in which the folders of all groups lie. */
    public static Path rootFolder() throws IOException {
        return CommandFolders.ofUser().root();
    }

    /** Whether this thread waits for the processes of a group to end. That wait has a limit of its own. */
    static boolean isEnding(Thread thread) {
        return ENDING.contains(thread);
    }

    /** A folder that is deleted with the group. */
    public Path folder() {
        return folder;
    }

    /** Puts a named pipe into the folder. Empty on a machine without a shell. */
    public Optional<Path> makePipe() throws IOException {
        if (watchdog.isEmpty()) return Optional.empty();
        Path pipe = folder.resolve("pipe");
        watchdog.get().takePipe(pipe);
        return Optional.of(pipe);
    }

    /** Leaves the pipe to a later command. No process may have it open, or it could write into that command's output. */
    public void reusePipe(Path pipe) {
        watchdog.ifPresent(shell -> shell.keepPipe(pipe));
    }

    public Process start(ProcessBuilder builder) throws IOException {
        builder.environment().put(variable, "1");
        return launch(builder);
    }

    /** Like {@link #start}, but cheaper. The program gets no input, and the builder must send its output to an existing file. */
    public Process startWithoutInput(ProcessBuilder builder) throws IOException {
        if (STARTS.incrementAndGet() == STARTS_BEFORE_LINKING)
            // A virtual thread would block its carrier, which the steps of other runs need.
            Thread.ofPlatform()
                    .name("mobula-command-linking")
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .start(() -> LINKED.complete(PosixSpawn.OF_MACHINE));
        if (!LINKED.isDone()) return start(builder);
        builder.environment().put(variable, "1");
        startedNanos = System.nanoTime();
        Optional<Process> spawned = launcher.spawn(builder);
        return spawned.isPresent() ? watch(spawned.get()) : launch(builder);
    }

    /**
     * Starts the client of a container engine. Its daemons stay outside the group, because other containers need them.
     *
     * @param removal the words that end the container unless the client succeeds, also after the death of this JVM; may
     *     be empty
     */
    public Process startEngine(ProcessBuilder builder, List<String> removal) throws IOException {
        hasRemoval = !removal.isEmpty();
        if (hasRemoval) Files.writeString(folder.resolve(Watchdog.REMOVAL), Launcher.line(removal));
        return launch(builder);
    }

    private Process launch(ProcessBuilder builder) throws IOException {
        launcher.prepare(builder, folder.resolve("launch.sh"));
        startedNanos = System.nanoTime();
        return watch(builder.start());
    }

    private Process watch(Process started) throws IOException {
        program = started;
        if (watchdog.isPresent()) watchdog.get().watch(started);
        return started;
    }

    /**
     * Asks all processes to end, kills them after two seconds, and waits until they are gone. An interrupt does not end
     * the wait. Returns whether any was left.
     */
    @CanIgnoreReturnValue
    public boolean end() throws IOException {
        Process leader = program;
        if (leader == null) return false;
        program = null;
        boolean removes = hasRemoval && (leader.isAlive() || leader.exitValue() != 0);
        try {
            return endProcesses(leader);
        } finally {
            if (removes) removeContainer();
        }
    }

    /** Sends SIGTERM to all processes, and does not wait. */
    public void askToEnd() {
        if (program != null) {
            var _ = signal(program, "TERM");
        }
    }

    public boolean hasProcesses() {
        return program != null && !signal(program, "0").isEmpty();
    }

    private void removeContainer() throws IOException {
        ENDING.add(Thread.currentThread());
        try {
            Process removal = new ProcessBuilder(
                            Launcher.SHELL.toString(),
                            folder.resolve(Watchdog.REMOVAL).toString())
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            var _ = removal.onExit()
                    .completeOnTimeout(removal, KILL_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            if (!removal.isAlive()) return;
            removal.destroyForcibly();
            throw new IOException("The engine has not removed the container of the command within "
                    + KILL_LIMIT.toSeconds() + " s. Remove mobula-" + folder.getFileName() + " on the node");
        } finally {
            ENDING.remove(Thread.currentThread());
        }
    }

    private boolean endProcesses(Process leader) throws IOException {
        if (!leader.isAlive() && NewProcesses.excludeMembers(leader.pid(), variable, startedNanos)) return false;
        ENDING.add(Thread.currentThread());
        boolean interrupted = false;
        try {
            String left = signal(leader, "TERM");
            if (left.isEmpty()) return false;
            for (long startNanos = System.nanoTime(); !left.isEmpty(); ) {
                interrupted |= Thread.interrupted();
                LockSupport.parkNanos(POLL.toNanos());
                long waitedNanos = System.nanoTime() - startNanos;
                if (waitedNanos > KILL_LIMIT.toNanos())
                    throw new IOException("The processes " + left + " of the command cannot be killed. They may belong"
                            + " to another user, or wait for a disk. Let the command end them itself");
                left = signal(leader, waitedNanos < GRACE.toNanos() ? "0" : "KILL");
            }
            return true;
        } finally {
            ENDING.remove(Thread.currentThread());
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /** Returns the ids of the processes that are left. Without a watchdog, only descendants are found. */
    private String signal(Process leader, String name) {
        return watchdog.flatMap(shell -> shell.signal(name)).orElseGet(() -> {
            if (!leader.isAlive()) return "";
            ProcessHandle.of(leader.pid()).ifPresent(process -> {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            });
            return Long.toString(leader.pid());
        });
    }

    /** Ends the processes, and deletes the folder. */
    @Override
    public void close() throws IOException {
        try {
            end();
        } finally {
            lasting.ifPresentOrElse(LastingFolder::close, () -> CommandFolders.delete(folder));
            watchdog.ifPresent(Watchdog::release);
        }
    }
}
