package io.mobula.python.remote;

import io.mobula.api.ActorContext;
import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Received;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The Java side of one call of a remote function or a method.
 *
 * @param actor the context of this very call, by which it can end its actor. Empty for a function and for a key
 * @param hasResultPlace set once Python may write into the stored result, which ends with the task
 */
record CallAsks(
        Peer peer,
        Optional<Emitter<? super Pickled>> stream,
        Optional<ActorContext> actor,
        AtomicBoolean hasResultPlace)
        implements Asks {

    CallAsks(Peer peer, Optional<Emitter<? super Pickled>> stream, Optional<ActorContext> actor) {
        this(peer, stream, actor, new AtomicBoolean());
    }

    /** Only a key asks in its turn. Its questions then count as those of its call. */
    @Override
    public @Nullable Object answer(String name, List<Received> arguments) throws Exception {
        return new Questions(
                        peer,
                        new Peer.Scope(
                                Mobula.current(),
                                Optional.of(TaskContext.current()),
                                Optional.of(ActorContext.current())))
                .answer(name, arguments);
    }

    @Override
    public void yielded(List<Received> element) {
        Pickled value = element.getFirst().held();
        stream.orElseThrow().emit(value);
        peer.held.store().release(value.bytes());
    }

    @Override
    public Optional<MemorySegment> resultPlace(long sizeBytes, String type) {
        Class<?> body = actor.isPresent() ? MethodCall.class : FunctionCall.class;
        Optional<MemorySegment> place =
                peer.held.store().reserveResult(body, Pickled.withoutRefs(MemorySegment.NULL), sizeBytes);
        if (place.isPresent()) hasResultPlace.set(true);
        return place;
    }

    @Override
    public void exited() {
        actor.orElseThrow().exit();
    }
}
