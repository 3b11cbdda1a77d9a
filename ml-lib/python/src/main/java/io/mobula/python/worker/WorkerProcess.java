package io.mobula.python.worker;

import io.mobula.api.spi.SubmitLimit;
import io.mobula.python.project.Launch;
import io.mobula.python.protocol.Connection;
import io.mobula.python.protocol.HeldObjects;
import io.mobula.python.remote.Peer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One worker's process and its connection, from its start to its end. Thread safe. */
final class WorkerProcess {

    /** The time for the handlers of {@code atexit}. */
    static final Duration EXIT_LIMIT = Duration.ofSeconds(5);

    /** The time that a process gets to end by itself, after it has closed its connection or got SIGINT. */
    static final Duration END_LIMIT = Duration.ofSeconds(1);

    /** A killed process may need long to give its memory back. */
    private static final Duration KILL_LIMIT = Duration.ofMinutes(1);

    final Connection connection;
    final Peer peer;
    final SentCodes codes = new SentCodes();
    /** The entries of its project that its calls have read. See {@link WorkerReads}. */
    final Set<String> readFiles = ConcurrentHashMap.newKeySet();
    /** The other files that its calls have read without naming them. */
    final Set<String> otherFiles = ConcurrentHashMap.newKeySet();

    /** Completes if the process ends against the will of its owner. */
    final CompletableFuture<WorkerLostException> loss = new CompletableFuture<>();

    volatile BooleanSupplier isShared = () -> false;

    private final ParentProcess parent;
    private final ParentProcess.Child child;
    private volatile boolean hasInputEnded;

    /** Why this JVM has ended the process; null unless it has. */
    private volatile @Nullable String stopped;

    WorkerProcess(ParentProcess parent, ParentProcess.Child child) {
        this.parent = parent;
        this.child = child;
        var held = new HeldObjects();
        peer = new Peer(held, parent.libraries()::add);
        connection = new Connection(child.socket(), held, peer);
        Thread.ofPlatform().daemon().name("mobula-python-calls").start(this::read);
    }

    private void read() {
        boolean isLost = true;
        try {
            // A task that waited for room could not lend its CPUs to the tasks that would make room.
            SubmitLimit.exempt(connection::read);
            hasInputEnded = true;
            isLost = stopped == null;
            if (!awaitEnd(isLost ? END_LIMIT : EXIT_LIMIT)) stop("has closed its connection");
        } catch (RuntimeException | Error failure) {
            stop("was killed after " + failure);
        } finally {
            connection.showRest();
            child.socket().close();
            if (isLost) loss.complete(lost());
            peer.ended(loss.isDone());
            connection.fail(lost());
            connection.held().dropAll();
        }
    }

    Launch launch() {
        return parent.launch();
    }

    /** A place for a folder, which is deleted after the end of this process. */
    Path ownFolder() {
        Path folder = parent.home().resolve("w" + UUID.randomUUID());
        var _ = child.end().thenRunAsync(() -> ParentProcess.delete(folder), Thread::startVirtualThread);
        return folder;
    }

    long pid() {
        return child.pid().join();
    }

    boolean isAlive() {
        return stopped == null && !hasInputEnded && !child.end().isDone();
    }

    boolean isIdle() {
        return isAlive() && !connection.hasOpenCalls();
    }

    WorkerLostException lost() {
        String how = Objects.requireNonNullElse(stopped, child.end().getNow("has ended"));
        String place =
                child.socket().crashPlace().map(frames -> " in " + frames).orElse("");
        String hint = how.contains("signal 9 ") ? ", perhaps for lack of memory" : "";
        return new WorkerLostException("Python worker " + pid() + " " + how + place + hint, isShared.getAsBoolean());
    }

    void interrupt() {
        parent.interrupt(pid());
    }

    /** Lets an idle worker end by itself, and kills a busy one. */
    void close() {
        if (isIdle()) {
            stopped = "was closed";
            child.socket().endOutput();
            showOutputUntilEnd();
        }
        stop("was killed by its owner");
    }

    private void showOutputUntilEnd() {
        var limit =
                new CompletableFuture<Boolean>().completeOnTimeout(true, EXIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        var _ = limit.thenAccept(isLate -> {
            if (isLate) parent.kill(pid());
        });
        boolean wasInterrupted = Thread.interrupted();
        try {
            var _ = connection.watchEnd().await();
        } catch (WorkerLostException ended) {
            limit.complete(false);
        } catch (InterruptedException interrupt) {
            wasInterrupted = true;
            var _ = awaitEnd(EXIT_LIMIT);
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** Kills the process with its children, and waits for its end. */
    void stop(String why) {
        if (child.end().isDone()) return;
        if (stopped == null) stopped = why;
        parent.kill(pid());
        var _ = awaitEnd(KILL_LIMIT);
    }

    /** An interrupt does not end the wait, because the task's CPUs and devices are given to others afterwards. */
    private boolean awaitEnd(Duration limit) {
        return child.end()
                .thenApply(_ -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
