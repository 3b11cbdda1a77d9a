package io.mobula.python.remote;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import java.time.Duration;
import java.util.Iterator;
import java.util.UUID;

/**
 * Reads the {@link Questions} about actors by key. Even a call is a question: if a key makes it, the thread of that key's
 * own call must submit it, and Python's next message must not overtake it.
 */
record KeyQuestions(HeldObjects held, Peer.Scope scope) {
    private static final int KEYS_PER_ANSWER = 1_000;

    Peer.Answer read(Message question) {
        return switch (question.kind) {
            case DEFINE_KEYS ->
                define(actors(question), held.read(question), held.read(question), Orders.inputs(question, held));
            case LIST_KEYS ->
                answer -> answer.add(
                        held.add(actors(question).keys(question.text()).iterator()));
            case NEXT_KEYS -> next(held.read(question));
            case REMOVE_KEYS -> _ -> actors(question).remove();
            case CALL_KEY -> call(question);
            case DELETE_KEY ->
                _ -> actors(question).of(question.text()).delete().get(Questions.FOR_EVER);
            case EXIT_KEY -> _ -> scope.actor().orElseThrow().exit();
            case SET_TIMER -> _ -> setTimer(question.text(), question.number());
            default -> throw new IllegalStateException(question.kind + " is not about keys");
        };
    }

    private ActorsByKey<Object> actors(Message question) {
        return actors(Object.class, question);
    }

    private <A> ActorsByKey<A> actors(Class<A> type, Message question) {
        return scope.session().withNamespace(question.text()).byKey(type, question.text());
    }

    private Peer.Answer define(ActorsByKey<?> actors, Options options, Code code, Inputs inputs) {
        var factory = new KeyActor.Factory(
                scope.session(),
                UUID.randomUUID().toString(),
                scope.program().with(options.variables()),
                code,
                options.text("type").orElseThrow(),
                inputs);
        return _ -> actors.define(options.keys(), factory);
    }

    private static Peer.Answer next(Iterator<String> keys) {
        return answer -> {
            for (int count = 0; count < KEYS_PER_ANSWER && keys.hasNext(); count++) answer.add(keys.next());
        };
    }

    private Peer.Answer call(Message question) {
        ActorsByKey<KeyActor> actors = actors(KeyActor.class, question);
        KeyHandle<KeyActor> key = actors.of(question.text());
        var call = new MethodCall(question.text(), (int) question.number(), Orders.inputs(question, held));
        return answer -> {
            try {
                switch (call.results()) {
                    case 0 -> key.send(new MethodCall.Sent(call));
                    case Options.STREAM -> answer.add(held.add(key.stream(new MethodCall.Streamed(call))));
                    default -> answer.add(held.add(key.call(call)));
                }
            } catch (IllegalArgumentException ofOtherClass) {
                throw new IllegalArgumentException(
                        "Python cannot call %s, because Java has defined them. Let a named Java actor call them"
                                .formatted(actors),
                        ofOtherClass);
            }
        };
    }

    private void setTimer(String name, long delayNanos) {
        ActorContext key = scope.actor().orElseThrow();
        if (delayNanos < 0) key.cancelTimer(name);
        else key.setTimer(name, Duration.ofNanos(delayNanos));
    }
}
