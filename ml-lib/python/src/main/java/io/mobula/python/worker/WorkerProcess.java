package io.mobula.python.worker;

import io.mobula.api.spi.RetryRule;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One worker's process, which runs one call at a time. Thread safe. */
final class WorkerProcess {
    /** The time for the handlers of {@code atexit}. */
    static final Duration EXIT_LIMIT = Duration.ofSeconds(5);

    /** A killed process may need long to give its memory back. */
    private static final Duration KILL_LIMIT = Duration.ofMinutes(1);

    private static final long POLL_MILLIS = 20;

    private final ParentProcess parent;
    private final ParentProcess.Child child;
    private final WorkerSockets sockets;
    private final Link link;
    private final ReentrantLock calling = new ReentrantLock(true);

    /** Why this JVM has ended the process; null unless it has. */
    private volatile @Nullable String stopped;

    WorkerProcess(ParentProcess parent, ParentProcess.Child child) {
        this.parent = parent;
        this.child = child;
        sockets = child.sockets();
        link = new Link(sockets);
        var _ = child.end().thenRun(link::endLoans);
    }

    Path socketPath() {
        return parent.home().resolve("r" + pid());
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
        return stopped == null && !child.end().isDone();
    }

    boolean isIdle() {
        return isAlive() && !calling.isLocked();
    }

    /** Whether an idle worker can take a call. Its socket tells of its death before its parent does. */
    boolean isReady() {
        return isAlive() && sockets.isOpen();
    }

    /** Sends the call and answers its asks. Returns the plain value of its result. */
    @Nullable
    Object call(ValueWriter.Written call, Asks asks, Places places) throws Exception {
        if (calling.isHeldByCurrentThread()) throw new IllegalStateException("An answer must not call its own worker");
        var thrown = new ArrayList<Exception>(0);
        List<?> last;
        calling.lockInterruptibly();
        try {
            if (!isAlive()) throw lost();
            last = converse(call, asks, places, thrown);
        } finally {
            calling.unlock();
            if (!isAlive()) sockets.close();
        }
        if (last.getFirst().equals("rethrow"))
            throw javaException(last.get(1), thrown).orElseThrow();
        return result(last, thrown);
    }

    /** Returns the value in the last message of a call, or throws its exception. */
    static @Nullable Object result(List<?> last, List<Exception> thrown) {
        return switch ((String) last.getFirst()) {
            case "result" -> last.get(1);
            default ->
                throw new PythonException(
                        PythonException.Code.valueOf((String) last.get(1)),
                        ((List<?>) last.get(2)).stream().map(String.class::cast).toList(),
                        (String) last.get(3),
                        (String) last.get(4),
                        javaException(last.get(5), thrown).orElse(null));
        };
    }

    private static Optional<Exception> javaException(@Nullable Object number, List<Exception> thrown) {
        if (!(number instanceof Long index)) return Optional.empty();
        return Optional.of(
                index < thrown.size()
                        ? thrown.get(index.intValue())
                        : new IllegalStateException("Python has raised the Java exception of an earlier call"));
    }

    /** Returns the message that ends the call. Any failure before that ends the process, whose state is then unknown. */
    private List<?> converse(ValueWriter.Written call, Asks asks, Places places, List<Exception> thrown)
            throws InterruptedException {
        try {
            sockets.printed().forget();
            link.send(call, places);
            while (true) {
                List<?> message = link.read(places);
                if (message.getFirst().equals("ask")) link.send(answer(message, asks, thrown), places);
                else if (message.getFirst().equals("imported"))
                    parent.libraries().add((List<?>) message.get(1));
                else return message;
            }
        } catch (IOException ended) {
            if (!awaitEnd(Duration.ofSeconds(1))) stop("has closed its connection");
            sockets.printRest();
            throw lost();
        } catch (InterruptedException | RuntimeException | Error failure) {
            stop(failure instanceof InterruptedException ? "was killed to stop a call" : "was killed after " + failure);
            sockets.printRest();
            throw failure;
        } finally {
            sockets.printed().endLine();
        }
    }

    static ValueWriter.Written answer(List<?> ask, Asks asks, List<Exception> thrown) throws InterruptedException {
        String kind = (String) ask.get(1);
        try {
            List<Received> values =
                    ((List<?>) ask.get(2)).stream().map(Received::new).toList();
            Object answer = kind.equals(FolderAddress.COPY) ? FolderAddress.copy(values) : asks.answer(kind, values);
            return ValueWriter.write(Arrays.asList("answer", answer), "the answer to " + kind);
        } catch (InterruptedException cancelled) {
            throw cancelled;
        } catch (Exception failure) {
            thrown.add(failure);
            String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
            return ValueWriter.write(
                    List.of("threw", thrown.size() - 1, RetryRule.typesOf(failure), message), "an exception");
        }
    }

    void whenLostWhileIdle(Consumer<String> listener) {
        var _ = child.end().thenRun(() -> {
            if (stopped == null && !calling.isLocked()) listener.accept(lost().why());
        });
    }

    WorkerLostException lost() {
        String how = Objects.requireNonNullElse(stopped, child.end().getNow("has ended"));
        String place =
                sockets.printed().crashPlace().map(frames -> " in " + frames).orElse("");
        String hint = how.contains("signal 9 ") ? ", perhaps for lack of memory" : "";
        return new WorkerLostException("Python worker " + pid() + " " + how + place + hint);
    }

    void interrupt() {
        parent.interrupt(pid());
    }

    /** Kills the process with its children, and waits for its end. */
    void kill() {
        stop("was killed by its owner");
        if (calling.tryLock()) { // otherwise the calling thread prints the last output first
            try {
                sockets.close();
            } finally {
                calling.unlock();
            }
        }
    }

    /** Lets an idle worker end by itself, and kills a busy one. */
    void close() {
        if (isAlive() && !calling.isHeldByCurrentThread() && calling.tryLock()) {
            try {
                stopped = "was closed";
                sockets.endMessages();
                long startNanos = System.nanoTime();
                while (!awaitEnd(Duration.ofMillis(POLL_MILLIS))
                        && System.nanoTime() - startNanos < EXIT_LIMIT.toNanos()) sockets.printRest();
                sockets.printRest();
            } catch (IOException ended) {
                // It needs no request to end.
            } finally {
                calling.unlock();
            }
        }
        kill();
    }

    private void stop(String why) {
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
