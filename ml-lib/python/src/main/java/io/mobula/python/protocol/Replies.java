package io.mobula.python.protocol;

import io.mobula.api.error.CodedException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.python.remote.RaisedException;
import io.mobula.python.values.Received;
import io.mobula.python.values.Value;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the replies to Python's questions. */
final class Replies {

    /** The question by which a call sends an element of its stream. The answer tells whether to go on. */
    static final String YIELD = "yield";

    /** The question for a place of the store that Python can fill. Every connection answers it. */
    static final String ROOM = "room";

    private Replies() {}

    static Message.Answer answer(Message.Question question, Asks asks, HeldObjects held) throws Exception {
        List<Received> arguments = question.read();
        Object answer =
                question.name().equals(ROOM) ? room(arguments, asks, held) : asks.answer(question.name(), arguments);
        return answer instanceof Asks.Values values
                ? new Message.Answer(question.question(), values.values())
                : data(question, answer);
    }

    static Message.Answer data(Message.Question question, @Nullable Object answer) {
        return new Message.Answer(
                question.question(), List.of(Value.ofData(answer, "the answer to " + question.name())));
    }

    /** @param arguments the size, and the Python class if the bytes are the whole result of the call */
    private static Asks.Values room(List<Received> arguments, Asks asks, HeldObjects held) {
        long sizeBytes = arguments.getFirst().as(Long.class);
        Optional<MemorySegment> place = Optional.ofNullable(arguments.getLast().value())
                .flatMap(type -> asks.resultPlace(sizeBytes, (String) type))
                .or(() -> held.store().reserve(sizeBytes).map(own ->
                        (MemorySegment) held.give(own).object()));
        return new Asks.Values(place.map(bytes -> new Value(List.of(), List.of(bytes), Optional.empty())).stream()
                .toList());
    }

    /** Has the first code that says more than that a task has failed, and the Python exception among the causes. */
    static Message.Refusal refusal(Message.Question question, Throwable failure, Optional<Long> number) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        Throwable telling = causes.stream()
                .filter(cause -> cause instanceof CodedException && !(cause instanceof TaskFailedException))
                .findFirst()
                .orElse(failure);
        return new Message.Refusal(
                question.question(),
                telling instanceof CodedException coded
                        ? coded.codeName()
                        : telling.getClass().getSimpleName(),
                Objects.requireNonNullElse(telling.getMessage(), telling.toString()),
                RetryRule.typesOf(failure),
                number,
                causes.getLast() instanceof RaisedException raised ? Optional.of(raised.pickle()) : Optional.empty());
    }
}
