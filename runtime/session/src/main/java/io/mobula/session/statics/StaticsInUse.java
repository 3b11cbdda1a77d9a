package io.mobula.session.statics;

import io.mobula.core.id.ActorId;
import io.mobula.session.RunningTask;
import java.util.List;
import java.util.Optional;

/**
 * The statics that one running body uses. Until it is closed or paused, no other body gives them other values. Confined
 * to the thread of the body.
 */
public final class StaticsInUse implements RunningTask.Statics, AutoCloseable {
    final List<StaticValue> values;
    /** The calls of one actor never wait for each other, because one may be meant to end another. */
    final Optional<ActorId> actor;

    final SentStatics.Store store;

    private final ReceivedStatics received;
    /** The nested waits of the body. */
    private int waits;

    StaticsInUse(List<StaticValue> values, Optional<ActorId> actor, SentStatics.Store store, ReceivedStatics received) {
        this.values = values;
        this.actor = actor;
        this.store = store;
        this.received = received;
    }

    @Override
    public void pause() {
        if (waits++ == 0) received.pause(this);
    }

    @Override
    public void resume() {
        try {
            if (waits == 1) received.resume(this); // fetching a large value is a further wait
        } finally {
            waits--;
        }
    }

    @Override
    public void close() {
        received.end(this);
    }
}
