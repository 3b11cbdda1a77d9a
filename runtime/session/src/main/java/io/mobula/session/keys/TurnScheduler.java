package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.ShardEffects;
import io.mobula.core.keys.ShardTurns;
import io.mobula.core.keys.Turn;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.system.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Gives events to the {@link ShardTurns} of a shard under a lock, and then performs their effects. Thread safety: any thread. */
final class TurnScheduler {
    private final KeyShard shard;
    private final ShardTurns<KeyTurn, AwakeKey> core = new ShardTurns<>(new Effects());

    /** The effects of the present event. */
    private final List<Runnable> effects = new ArrayList<>();

    private volatile ShardTurns.Life life = ShardTurns.Life.SERVING;

    TurnScheduler(KeyShard shard) {
        this.shard = shard;
    }

    <R> R ask(Function<ShardTurns<KeyTurn, AwakeKey>, R> event) {
        R decision;
        List<Runnable> due;
        synchronized (this) {
            decision = event.apply(core);
            if (life != core.life()) life = core.life();
            if (effects.isEmpty()) return decision;
            due = List.copyOf(effects);
            effects.clear();
        }
        due.forEach(Runnable::run);
        return decision;
    }

    void tell(Consumer<ShardTurns<KeyTurn, AwakeKey>> event) {
        var _ = ask(turns -> {
            event.accept(turns);
            return true;
        });
    }

    /** Returns true if the caller must run the turn. */
    boolean arrived(KeyTurn turn) {
        return turn.request() instanceof ShardRequest.DeleteNow
                ? ask(turns -> turns.arrivedUrgently(turn, turn.arrivedNanos()))
                : ask(turns -> turns.arrived(turn, turn.arrivedNanos()));
    }

    void nestedCallOpened(int level) {
        tell(turns -> turns.nestedCallOpened(level));
    }

    void nestedCallEnded(int level) {
        tell(turns -> turns.nestedCallEnded(level));
    }

    ShardTurns.Life life() {
        return life;
    }

    boolean hasEnded() {
        return life == ShardTurns.Life.ENDED;
    }

    private final class Effects implements ShardEffects<KeyTurn, AwakeKey> {
        @Override
        public void start(KeyTurn turn) {
            effects.add(() -> shard.process().runner().start(run -> {
                turn.runsOn(run);
                turn.run(run);
            }));
        }

        @Override
        public void interrupt(KeyTurn turn, Turn.Stop why) {
            effects.add(() -> turn.interrupt(why));
        }

        @Override
        public void abandon(KeyTurn turn) {
            effects.add(() -> Outbox.THREADS.execute(turn::abandon));
        }

        @Override
        public void answerCancelled(KeyTurn turn) {
            effects.add(() -> turn.deliver(new Outcome.Failed(new Failure.Cancelled())));
        }

        @Override
        public void giveBack(KeyTurn turn) {
            effects.add(() -> turn.deliver(shard.repeat()));
        }

        @Override
        public void close(String key, AwakeKey object) {
            Runnable close = () -> {
                object.close();
                tell(turns -> turns.closed(key, System.nanoTime()));
            };
            effects.add(object.isCloseable() ? () -> shard.process().runner().start(_ -> close.run()) : close);
        }

        @Override
        public void leave() {
            effects.add(() -> Threads.virtual("mobula-shard-end").start(() -> {
                shard.reportLeaving();
                tell(ShardTurns::left);
            }));
        }

        @Override
        public void leaveByForce() {
            effects.add(shard::reportLeaving);
            effects.add(() -> shard.abort("a call kept it from moving"));
        }
    }
}
