package io.mobula.session.keys;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The {@link ActorContext} of the key whose call or factory runs on this thread. */
record KeyContext(KeyTurn turn, KeyShard shard, AwakeKey awake) implements ActorContext {
    /** Keeps due times positive, as their order in the store needs. */
    private static final long MAX_DELAY_MILLIS = Long.MAX_VALUE / 2;

    @Override
    public <A> ActorHandle<A> self(Class<A> type) {
        throw new IllegalStateException(
                "An actor by key has no ActorHandle. Let its factory capture the ActorsByKey, and use of(key)");
    }

    @Override
    public String id() {
        return shard.describe(turn.key());
    }

    @Override
    public int restarts() {
        return turn.hosted().epoch - 1;
    }

    @Override
    public boolean isProcessEnding() {
        return shard.session().runtime().process().isDraining();
    }

    @Override
    public void exit() {
        checkRunning();
        turn.attempt().deleteKey();
    }

    @Override
    public <V> Map<String, V> savedMap(String name) {
        return awake.maps().named(name);
    }

    @Override
    public void setTimer(String name, Duration delay) {
        checkRunning();
        long millis = Math.clamp(TimeUnit.MILLISECONDS.convert(delay), 0, MAX_DELAY_MILLIS);
        awake.setTimer(name, OptionalLong.of(System.currentTimeMillis() + millis + 1));
    }

    @Override
    public void cancelTimer(String name) {
        checkRunning();
        awake.setTimer(name, OptionalLong.empty());
    }

    private void checkRunning() {
        if (turn.hasRun())
            throw new IllegalStateException(
                    "This context of " + id() + " belongs to a call that has ended. Use ActorContext.current()");
    }
}
