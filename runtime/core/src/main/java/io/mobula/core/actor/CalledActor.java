package io.mobula.core.actor;

import io.mobula.core.actor.CallLane.Binding;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.owner.RepeatState;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An actor that this process calls, or a route that leads to one actor after another (CALL-8): its last known state, and the calls to each of its concurrency groups. */
final class CalledActor {
    final ActorId id;
    final List<CallLane> lanes = new ArrayList<>(1);

    private @Nullable ActorRecord known;
    /** The process and life according to {@link #known}; null while there is none. */
    private @Nullable Binding target;

    private boolean forgotten;
    /** True after the actor was not where the directory said, or while it is probably not there yet. Nothing is sent until the directory sends a new state or a pause is over. */
    private boolean doubted;

    /** The last life whose host has reported its end, which the directory may not know yet. */
    private @Nullable Binding ended;

    /** Of a route, the hop that {@link #known} belongs to. */
    private long hop;

    private int bounces;
    private boolean asked;

    CalledActor(ActorId id) {
        this.id = id;
    }

    CallLane lane(Shape shape, String name) {
        for (CallLane lane : lanes) if (lane.shape.number() == shape.number()) return lane;
        var lane = new CallLane(shape, name);
        lanes.add(lane);
        return lane;
    }

    /** Stores a newer state. Returns false if it was known already. */
    boolean learn(ActorRecord newer) {
        if (known != null && newer.version() <= known.version()) return false;
        known = newer;
        forgotten = false;
        target = target();
        doubted = false;
        return true;
    }

    /** Makes a route forget the actors before this hop. Returns false if the route has ended, or is past the hop. */
    boolean goOn(long to) {
        if (to < hop || isOver()) return false;
        if (to > hop) known = null;
        hop = to;
        return true;
    }

    void forget() {
        forgotten = true;
    }

    /** Handles a refused call, and returns whether a pause begins. Refusals from an earlier location are ignored. */
    boolean bounced(CallLane lane) {
        Binding present = target;
        if (doubted || present == null || !lane.isBoundTo(present)) return false;
        doubted = true;
        bounces++;
        return true;
    }

    int bounces() {
        return bounces;
    }

    /** Holds back the waiting calls, which would probably bounce, until the actor has started or a pause is over. */
    void awaitStart(CallEffects out) {
        if (isIdle()) return;
        doubted = true;
        out.recheckAfterStart(id);
    }

    void lifeEnded(Binding life) {
        if (!life.isNotAfter(ended)) ended = life;
    }

    void recheck() {
        if (!doubted) return;
        doubted = false;
        lanes.forEach(CallLane::unbind);
    }

    /** Handles an answer. It proves that the actor is where the directory said. */
    void answered() {
        if (!doubted) bounces = 0;
    }

    boolean isOver() {
        return forgotten || (known != null && known.isDead());
    }

    boolean isIdle() {
        for (CallLane lane : lanes) if (lane.waiting() > 0 || lane.sentCount() > 0) return false;
        return true;
    }

    /** Sends the actor's waiting calls or fails them, depending on its state. */
    void settle(Predicate<ProcessId> isDead, CallEffects out) {
        ActorRecord actor = known;
        if (forgotten) {
            over(ActorEnd.FORGOTTEN, "it ended long ago", Opaque.EMPTY, out);
        } else if (actor == null) {
            if (!asked) out.shell().lookUp(id);
            asked = true;
        } else {
            switch (actor.state()) {
                case ActorRecord.Waiting _ -> giveUpSpent(out);
                case ActorRecord.Placed _, ActorRecord.Alive _ -> send(isDead, out);
                case ActorRecord.Dead(ActorEnd cause, String detail, Opaque failure) ->
                    over(cause, detail, failure, out);
            }
        }
    }

    private @Nullable Binding target() {
        ActorRecord actor = known;
        if (actor == null) return null;
        return switch (actor.state()) {
            case ActorRecord.Placed(ProcessId at) -> new Binding(actor.id(), at, actor.epoch());
            case ActorRecord.Alive(ProcessId at) -> new Binding(actor.id(), at, actor.epoch());
            case ActorRecord.Waiting _, ActorRecord.Dead _ -> null;
        };
    }

    private void send(Predicate<ProcessId> isDead, CallEffects out) {
        Binding present = target;
        if (doubted || present == null || present.isNotAfter(ended) || isDead.test(present.host()))
            return; // wait for the next state from the directory
        giveUpSpent(out);
        for (CallLane lane : lanes) lane.send(present, out);
    }

    private void giveUpSpent(CallEffects out) {
        for (CallLane lane : lanes) lane.giveUpSpent((_, last) -> new Failure.ActorUnavailable(id, last), out);
    }

    private void over(ActorEnd cause, String detail, Opaque failure, CallEffects out) {
        for (CallLane lane : lanes) {
            lane.giveUpWaiting((_, repeat) -> died(cause, detail, failure, repeat), out);
            // A killed actor may never answer the calls it has. In all other cases its host answers each of them.
            if (cause == ActorEnd.KILLED) lane.giveUpSent((_, repeat) -> died(cause, detail, failure, repeat), out);
        }
    }

    private Failure died(ActorEnd cause, String detail, Opaque failure, RepeatState repeat) {
        boolean mayHaveRun = !(repeat instanceof RepeatState.NotRun);
        return new Failure.ActorDied(id, cause, detail, failure, mayHaveRun);
    }
}
