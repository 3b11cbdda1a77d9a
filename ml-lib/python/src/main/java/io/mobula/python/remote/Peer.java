package io.mobula.python.remote;

import io.mobula.api.ActorContext;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.error.CodedException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.Providers;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The connection to one Python process. Its reading thread never writes, so the two ends cannot wait for each other. Thread safety: any thread. */
final class Peer {
    /** Writes the answer to a question. It may block. */
    interface Answer {
        void writeTo(Message answer) throws Exception;
    }

    /** The code for which the process works now. A worker gets a new one with each task. */
    record Scope(Mobula session, Program program, Optional<TaskContext> task, Optional<ActorContext> actor) {
        static Scope ofThisThread(Program program, Optional<ActorContext> actor) {
            return new Scope(Mobula.current(), program, Optional.of(TaskContext.current()), actor);
        }
    }

    final HeldObjects held;
    final StartedActors started = new StartedActors();
    volatile Scope scope;

    private final MessageSocket socket;
    private final Orders orders = new Orders(this);
    private final Questions questions = new Questions(this);
    private final AnswerThreads answering = new AnswerThreads();

    Peer(MessageSocket socket, Scope scope) {
        this.socket = socket;
        this.scope = scope;
        this.held = new HeldObjects(Providers.get().sharedMemory(scope.session));
    }

    /** Returns when the connection has ended. */
    void read(Consumer<Message> aboutCall) {
        try {
            while (true) take(socket.read(), aboutCall);
        } catch (IOException ended) {
            // The process has ended, or this side has closed the connection.
        } finally {
            socket.close();
            answering.interruptAll();
        }
    }

    private void take(Message message, Consumer<Message> aboutCall) {
        switch (message.kind) {
            case DROP -> message.numbers.forEach(held::drop);
            case CANCEL -> orders.cancel(message);
            case OPTIONS, CODE, SUBMIT, CALL ->
                held.make(message.list(message::number), () -> orders.carryOut(message));
            case ABANDON -> answering.interrupt(message.number());
            case PRINTED, BLOCKED, RESUMED, YIELDED, IN_TURN, RETURNED, RAISED, EXITED -> aboutCall.accept(message);
            default -> answerLater(message.number(), message);
        }
    }

    private void answerLater(long number, Message question) {
        Answer answer = readQuestion(question);
        answering.start(number, () -> send(answer(number, answer)));
    }

    /** Runs on the reading thread, because the next message may drop the objects that the question names. */
    private Answer readQuestion(Message question) {
        try {
            return questions.read(question, scope);
        } catch (RuntimeException failure) {
            return _ -> {
                throw failure;
            };
        }
    }

    /** Answers on this thread, which runs the call of a key. Python waits meanwhile, and keeps the named objects. */
    void answerInTurn(long number, Message question) {
        send(answer(
                number,
                answer -> questions
                        .read(question, Scope.ofThisThread(scope.program, Optional.of(ActorContext.current())))
                        .writeTo(answer)));
    }

    static Message answer(long question, Answer answer) {
        try {
            Message message = new Message(Kind.ANSWER).add(question);
            answer.writeTo(message);
            return message;
        } catch (Exception | OutOfMemoryError failure) {
            return failure(question, failure);
        }
    }

    /** Has the first code that says more than that a task has failed, and the Python exception among the causes. */
    private static Message failure(long question, Throwable failure) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        Throwable telling = causes.stream()
                .filter(cause -> cause instanceof CodedException && !(cause instanceof TaskFailedException))
                .findFirst()
                .orElse(failure);
        Message message = new Message(Kind.FAILURE)
                .add(question)
                .add(
                        telling instanceof CodedException coded
                                ? coded.codeName()
                                : telling.getClass().getSimpleName())
                .add(Objects.requireNonNullElse(telling.getMessage(), telling.toString()));
        return causes.getLast() instanceof RaisedException raised
                ? message.add(true).add(MemorySegment.ofArray(raised.pickle))
                : message.add(false);
    }

    /** After a failure the reading thread reports the end of the connection. */
    void send(Message message) {
        try {
            socket.write(message);
        } catch (IOException ended) {
            socket.close();
        }
    }

    void close() {
        socket.close();
    }
}
