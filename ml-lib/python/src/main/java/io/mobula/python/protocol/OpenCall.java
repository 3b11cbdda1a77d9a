package io.mobula.python.protocol;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Providers;
import io.mobula.python.PythonException;
import io.mobula.python.remote.RaisedException;
import io.mobula.python.values.Received;
import io.mobula.python.values.Value;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongConsumer;

/**
 * A call that a worker runs. The thread that waits for it also prints its output, answers its asks and lends its CPUs,
 * because all these belong to that thread's task.
 *
 * <p>Thread safety: any thread.
 */
public final class OpenCall {

    /** Carries an exception of {@link Asks#answer} that Python has not caught. */
    public static final class Uncaught extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Uncaught(Exception thrown) {
            super(null, thrown, false, false);
        }

        public Exception thrown() {
            return (Exception) Objects.requireNonNull(getCause());
        }
    }

    /** An event that only ends the wait of the thread. */
    private static final Message LOOK_AGAIN = new Message.Stop(0);

    private final Connection connection;
    private final long number;
    private final Asks asks;
    private final BlockingQueue<Message> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<List<Value>> end = new CompletableFuture<>();
    private final List<Exception> thrown = new CopyOnWriteArrayList<>();
    private final LongConsumer timeline = Providers.get().countPassedCall();
    private volatile long ownNanos;
    private volatile boolean isAwaited = true;

    OpenCall(Connection connection, long number, Asks asks) {
        this.connection = connection;
        this.number = number;
        this.asks = asks;
    }

    boolean isAwaited() {
        return isAwaited;
    }

    boolean hasEvents() {
        return !events.isEmpty();
    }

    /** Runs on the reading thread. */
    synchronized void add(Message event) {
        if (isAwaited) events.add(event);
        else if (event instanceof Message.Printed printed) Connection.print(printed);
        else if (event instanceof Message.Question question) connection.answerWithoutCall(question);
    }

    void wake() {
        add(LOOK_AGAIN);
    }

    /** Runs on the reading thread. */
    void endWith(Message.End last) {
        switch (last) {
            case Message.Returned returned -> {
                for (Value value : returned.values()) connection.held().retain(value);
                ownNanos = returned.ownNanos();
                end.complete(returned.values());
                wake();
            }
            case Message.Raised raised -> fail(RaisedException.of(raised));
            case Message.Failed failed -> fail(exception(failed));
            case Message.Exited _ -> {
                asks.exited();
                fail(new ActorDiedException(ErrorCode.ACTOR_DIED, "The actor has called exit_actor()", null));
            }
        }
    }

    private RuntimeException exception(Message.Failed failed) {
        Optional<Exception> cause = failed.cause()
                .map(index -> index < thrown.size()
                        ? thrown.get(index.intValue())
                        : new IllegalStateException("Python has raised the Java exception of an earlier call"));
        if (failed.code().isEmpty()) return new Uncaught(cause.orElseThrow());
        return new PythonException(
                PythonException.Code.valueOf(failed.code().get()),
                failed.types(),
                failed.summary(),
                failed.traceback(),
                cause.orElse(null));
    }

    void fail(RuntimeException failure) {
        end.completeExceptionally(failure);
        wake();
    }

    public boolean hasEnded() {
        return end.isDone();
    }

    /** The call goes on after an exception that is not its own. */
    public List<Value> await() throws InterruptedException {
        Runnable resume = () -> {};
        long preparedNanos = 0;
        try {
            while (!end.isDone() || hasEvents()) {
                if (!hasEvents()) connection.readFor(this);
                switch (events.take()) {
                    case Message.Printed printed -> Connection.print(printed);
                    case Message.Question question -> answer(question);
                    case Message.Waits waits -> {
                        resume.run();
                        resume = waits.isWaiting() ? Providers.get().lendCpus() : () -> {};
                    }
                    case Message.Prepared prepared -> {
                        preparedNanos += prepared.nanos();
                        Providers.get().countAsWaited(prepared.nanos());
                    }
                    default -> {}
                }
            }
            if (end.isCompletedExceptionally()) throw (RuntimeException) end.exceptionNow();
            if (ownNanos > 0) timeline.accept(ownNanos + preparedNanos);
            return end.resultNow();
        } finally {
            resume.run();
            var _ = later();
        }
    }

    private void answer(Message.Question question) throws InterruptedException {
        if (question.name().equals(Replies.YIELD)) {
            yielded(question);
            return;
        }
        Message.ToPython reply;
        try {
            reply = Replies.answer(question, asks, connection.held());
        } catch (InterruptedException cancelled) {
            connection.answerWithoutCall(question);
            throw cancelled;
        } catch (Exception failure) {
            thrown.add(failure);
            reply = Replies.refusal(question, failure, Optional.of(thrown.size() - 1L));
        }
        connection.send(reply);
    }

    private void yielded(Message.Question question) {
        List<Received> element;
        try {
            element = question.read();
        } catch (RuntimeException ofARefInside) {
            connection.send(Replies.refusal(question, ofARefInside, Optional.empty()));
            return;
        }
        boolean goesOn = false;
        try {
            asks.yielded(element);
            goesOn = true;
        } finally {
            connection.send(Replies.data(question, goesOn));
        }
    }

    /** The end of a call for which no thread waits. It may complete on the reading thread. */
    public synchronized CompletableFuture<List<Value>> later() {
        isAwaited = false;
        for (Message event; (event = events.poll()) != null; ) add(event);
        if (!end.isDone()) connection.needReader();
        return end;
    }

    /** Frees the places and the objects in the result, now or when it comes. */
    public void releaseResult() {
        var _ = end.thenAccept(values -> values.forEach(connection.held()::releaseResult));
    }

    /** Cancels a coroutine, or a call that has not begun. */
    public void stop() {
        if (!hasEnded()) Thread.startVirtualThread(() -> connection.send(new Message.Stop(number)));
    }
}
