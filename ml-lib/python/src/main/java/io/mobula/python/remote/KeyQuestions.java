package io.mobula.python.remote;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.values.Held;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Answers the {@link Questions} about actors by key. Even a call is a question: if a key makes it, the thread of that key's
 * own call must submit it, and Python's next message must not overtake it.
 */
record KeyQuestions(Peer peer, Peer.Scope scope) {

    private static final int KEYS_PER_ANSWER = 1_000;

    @Nullable
    Object answer(String name, AskedValues in) throws IOException, InterruptedException {
        switch (name) {
            case "exit_key" -> scope.actor().orElseThrow().exit();
            case "set_timer" -> scope.actor().orElseThrow().setTimer(in.text(), Duration.ofNanos(in.number()));
            case "cancel_timer" -> scope.actor().orElseThrow().cancelTimer(in.text());
            case "define_keys" -> define(actors(Object.class, in), in.held(), in.held(), in.inputs());
            case "remove_keys" -> actors(Object.class, in).remove();
            case "delete_key" -> actors(Object.class, in).of(in.text()).delete().get(Questions.FOR_EVER);
            case "list_keys" -> {
                return new Held(actors(Object.class, in).keys(in.text()).iterator());
            }
            case "sample_states" -> {
                return sampleStates(new KeyAdmin.Name(in.text(), in.text()));
            }
            case "next_keys" -> {
                return next(in.held());
            }
            default -> {
                return call(
                        actors(KeyActor.class, in),
                        in.text(),
                        new MethodCall(in.text(), (int) in.number(), in.inputs()));
            }
        }
        return null;
    }

    private <A> ActorsByKey<A> actors(Class<A> type, AskedValues in) {
        return scope.session().withNamespace(in.text()).byKey(type, in.text());
    }

    private void define(ActorsByKey<?> actors, Options options, Code code, Inputs inputs)
            throws IOException, InterruptedException {
        var factory = new KeyActor.Factory(
                scope.session(),
                UUID.randomUUID().toString(),
                peer.program().lasting(scope.session(), options.variables()),
                code,
                options.fields().text("type"),
                inputs,
                options.fields().find("maxBytes", Long.class));
        actors.define(options.keys(), factory);
    }

    /** A state that Java has written becomes an empty pickle, which Python cannot read. */
    private Map<String, byte[]> sampleStates(KeyAdmin.Name name) {
        var pickles = new LinkedHashMap<String, byte[]>();
        KeyAdmin.of(scope.session()).sampleStates(name).forEach((key, state) -> {
            Object data = RunStorage.of(scope.session()).exactOutline(state, 1).data();
            pickles.put(
                    key,
                    data instanceof ByteBuffer bytes
                            ? MemorySegment.ofBuffer(bytes).toArray(JAVA_BYTE)
                            : new byte[0]);
        });
        return pickles;
    }

    private static List<String> next(Iterator<String> keys) {
        var page = new ArrayList<String>();
        while (page.size() < KEYS_PER_ANSWER && keys.hasNext()) page.add(keys.next());
        return page;
    }

    private @Nullable Held call(ActorsByKey<KeyActor> actors, String key, MethodCall call) {
        KeyHandle<KeyActor> handle = actors.of(key);
        try {
            if (call.results() == Options.STREAM) return peer.held.give(handle.stream(new MethodCall.Streamed(call)));
            if (call.results() > 0) return peer.held.give(handle.call(call));
            handle.send(new MethodCall.Sent(call));
            return null;
        } catch (IllegalArgumentException ofOtherClass) {
            throw new IllegalArgumentException(
                    "Python cannot call %s, because Java has defined them. Let a named Java actor call them"
                            .formatted(actors),
                    ofOtherClass);
        }
    }
}
