package io.mobula.python.remote;

import io.mobula.api.ActorContext;
import io.mobula.api.Emitter;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.spi.Providers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A call that a worker runs. The thread that waits for it also prints its output, emits its elements and lends its CPUs,
 * because all these belong to that thread's task. For the same reason it answers the questions of a key.
 *
 * <p>Thread safety: any thread.
 */
final class OpenCall {
    static final Emitter<Pickled> NO_STREAM = _ -> {
        throw new IllegalStateException("The call has no stream");
    };

    private sealed interface Event {}

    private record Printed(boolean isError, String text) implements Event {
        void print() {
            (isError ? System.err : System.out).print(text);
        }
    }

    private record Waits(boolean isWaiting) implements Event {}

    private record Yielded(long question, Pickled value) implements Event {}

    private record Asked(long number, Message question) implements Event {}

    private record Ended() implements Event {}

    private final Peer peer;
    private final long number;
    private final Optional<ActorContext> actor;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<List<Pickled>> end = new CompletableFuture<>();

    /** Guarded by this. */
    private boolean isAwaited = true;

    OpenCall(Peer peer, long number) {
        this.peer = peer;
        this.number = number;
        this.actor = peer.scope.actor().map(_ -> ActorContext.current());
        var _ = end.whenComplete((_, _) -> events.add(new Ended()));
    }

    /** Prints a line that belongs to no call. */
    static void print(Message message) {
        new Printed(message.flag(), message.text()).print();
    }

    /** Runs on the reading thread. */
    void take(Message message) {
        try {
            switch (message.kind) {
                case PRINTED -> add(new Printed(message.flag(), message.text()));
                case BLOCKED, RESUMED -> add(new Waits(message.kind == Kind.BLOCKED));
                case YIELDED -> yielded(message.number(), message);
                case IN_TURN -> add(new Asked(message.number(), message.inner()));
                case RETURNED -> end.complete(message.list(() -> peer.held.readValue(message)));
                case RAISED ->
                    fail(
                            message.flag()
                                    ? new RaisedException.Retryable(message.text(), message.bytes())
                                    : new RaisedException(message.text(), message.bytes()));
                case EXITED -> {
                    actor.orElseThrow().exit();
                    fail(new ActorDiedException(ErrorCode.ACTOR_DIED, "The actor has called exit_actor()", null));
                }
                default -> throw new IllegalStateException(message.kind + " is not about a call");
            }
        } catch (RuntimeException ofARefInside) {
            fail(ofARefInside);
        }
    }

    private void yielded(long question, Message message) {
        try {
            add(new Yielded(question, peer.held.readValue(message)));
        } catch (RuntimeException ofARefInside) {
            refuse(question, ofARefInside);
        }
    }

    private void refuse(long question, RuntimeException failure) {
        Thread.startVirtualThread(() -> peer.send(Peer.answer(question, _ -> {
            throw failure;
        })));
    }

    private synchronized void add(Event event) {
        if (isAwaited) events.add(event);
        else if (event instanceof Printed printed) printed.print();
        else if (event instanceof Yielded yielded) Thread.startVirtualThread(() -> answer(yielded, false));
        else if (event instanceof Asked asked)
            refuse(asked.number, new TaskCancelledException(ErrorCode.TASK_CANCELLED, "This call was cancelled", null));
    }

    private void answer(Yielded yielded, boolean goesOn) {
        peer.send(new Message(Kind.ANSWER).add(yielded.question).add(goesOn));
    }

    void fail(RuntimeException failure) {
        end.completeExceptionally(failure);
    }

    boolean hasEnded() {
        return end.isDone();
    }

    List<Pickled> await(Emitter<? super Pickled> stream) throws InterruptedException {
        Runnable resume = () -> {};
        try {
            while (true) {
                switch (events.take()) {
                    case Printed printed -> printed.print();
                    case Yielded yielded -> emit(yielded, stream);
                    case Asked asked -> peer.answerInTurn(asked.number, asked.question);
                    case Waits(boolean isWaiting) -> {
                        resume.run();
                        resume = isWaiting ? Providers.get().lendCpus() : () -> {};
                    }
                    case Ended _ -> {
                        if (end.isCompletedExceptionally()) throw (RuntimeException) end.exceptionNow();
                        return end.resultNow();
                    }
                }
            }
        } finally {
            resume.run();
            var _ = later();
        }
    }

    private void emit(Yielded yielded, Emitter<? super Pickled> stream) {
        boolean isEmitted = false;
        try {
            stream.emit(yielded.value);
            isEmitted = true;
        } finally {
            answer(yielded, isEmitted);
        }
    }

    /** The end of a call for which no thread waits. */
    synchronized CompletableFuture<List<Pickled>> later() {
        isAwaited = false;
        for (Event event; (event = events.poll()) != null; ) add(event);
        return end;
    }

    /** Cancels a coroutine, or a call that has not begun. */
    void stop() {
        if (!hasEnded()) Thread.startVirtualThread(() -> peer.send(new Message(Kind.STOP).add(number)));
    }
}
