package io.mobula.examples.chat;

import io.mobula.api.ActorContext;
import io.mobula.api.Restorable;
import io.mobula.serve.Handle;
import io.mobula.serve.infer.BadRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** One conversation. Its turns are in a saved map, so a new turn costs the same however long the conversation is. */
final class Conversation implements Restorable<Integer> {
    /** The number of earlier turns that the model gets. */
    private static final int REMEMBERED = 20;

    record Turn(String question, String answer) {}

    private final Map<String, Turn> turns = ActorContext.current().savedMap("turns");
    private final Handle<Model> model;
    private int count;

    Conversation(Handle<Model> model) {
        this.model = model;
    }

    /** @param number counts the turns from 1. A client that has lost the answer sends the same number again */
    Turn say(int number, String question) {
        if (number >= 1 && number <= count) {
            Turn earlier = turn(number);
            if (earlier.question().equals(question)) return earlier;
        }
        if (number != count + 1) throw new BadRequest("The next turn of this conversation is " + (count + 1));
        List<Turn> before = from(Math.max(1, number - REMEMBERED));
        var turn =
                new Turn(question, model.call(m -> m.answer(before, question)).get());
        turns.put(Integer.toString(++count), turn);
        return turn;
    }

    List<Turn> from(int first) {
        return IntStream.rangeClosed(first, count).mapToObj(this::turn).toList();
    }

    private Turn turn(int number) {
        return Objects.requireNonNull(turns.get(Integer.toString(number)));
    }

    @Override
    public Integer snapshot() {
        return count;
    }

    @Override
    public void restore(Integer saved) {
        count = saved;
    }
}
