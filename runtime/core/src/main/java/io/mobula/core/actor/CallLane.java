package io.mobula.core.actor;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.RepeatState;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The calls of this process to one concurrency group of an actor, in their order. */
final class CallLane {
    /** Maximum number of calls at the host. More calls would only wait there. */
    private static final int WINDOW = 1_024;

    /** A life of the actor and the process where it runs. Calls that are bound to it go there. */
    record Binding(ActorId actor, ProcessId host, int epoch) {
        /** Whether this is the other life, or an earlier one of the same actor. */
        boolean isNotAfter(@Nullable Binding other) {
            return other != null && actor.equals(other.actor) && epoch <= other.epoch;
        }
    }

    private static final Object WITHDRAWN = new Object();

    private record Returned(OwnedTask task, RepeatState repeat) {}

    final Shape shape;
    private final String name;

    /** Position of the next call that was never sent. */
    private long nextTurn = 1;

    /** Calls that were never sent, by position. Some may be ready while an earlier call still waits for its dependencies. {@link #WITHDRAWN} marks a position to skip. */
    private final Long2ObjectHashMap<Object> fresh = new Long2ObjectHashMap<>();

    /** Calls that were sent and have returned without an answer. They are sent before all others. */
    private final TreeMap<Long, Returned> returned = new TreeMap<>();

    /** Calls at the host, by position. */
    private final Long2ObjectHashMap<OwnedTask> sent = new Long2ObjectHashMap<>();

    /** The life to which the calls in {@link #sent} were sent; null before the first. */
    private @Nullable Binding bound;

    /** The last binding, also after {@link #unbind}. */
    private @Nullable Binding lastBinding;

    CallLane(Shape shape, String name) {
        this.shape = shape;
        this.name = name;
    }

    void queued(OwnedTask task, RepeatState repeat) {
        sent.remove(task.turn);
        if (task.turn < nextTurn) returned.put(task.turn, new Returned(task, repeat));
        else fresh.put(task.turn, task);
    }

    void withdrawn(OwnedTask task) {
        if (task.turn >= nextTurn) fresh.put(task.turn, WITHDRAWN);
    }

    void answered(OwnedTask task) {
        sent.remove(task.turn);
    }

    Optional<Binding> lastBinding() {
        return Optional.ofNullable(lastBinding);
    }

    boolean isBoundTo(Binding target) {
        return target.equals(bound);
    }

    /** Makes the next call bind again, even to the same life. */
    void unbind() {
        bound = null;
    }

    /** Sends calls in their order. After a restart, nothing is sent until all calls to the previous life have returned, because they may have to go first (CALL-6). */
    void send(Binding target, CallEffects out) {
        if (!target.equals(bound)) {
            if (!sent.isEmpty() || isIdle()) return;
            bound = target;
            lastBinding = target;
            out.send(target.host(), new Message.Bind(shape.number(), target.actor(), target.epoch(), name));
        }
        while (sent.size() < WINDOW) {
            OwnedTask next = next();
            if (next == null) return;
            sent.put(next.turn, next);
            out.assign(next, target.host());
        }
    }

    private boolean isIdle() {
        return returned.isEmpty() && !fresh.containsKey(nextTurn);
    }

    private @Nullable OwnedTask next() {
        if (!returned.isEmpty()) return returned.pollFirstEntry().getValue().task();
        for (Object next; (next = fresh.remove(nextTurn)) != null; ) {
            nextTurn++;
            if (next instanceof OwnedTask task) return task;
        }
        return null;
    }

    /** Fails calls that may have run and may not be repeated. They fail whether the actor restarts or not. */
    void giveUpSpent(BiFunction<OwnedTask, ProcessId, Failure> why, CallEffects out) {
        if (returned.isEmpty()) return;
        List<Returned> spent = new ArrayList<>();
        for (Returned one : returned.values()) if (one.repeat() instanceof RepeatState.NotRepeatable) spent.add(one);
        for (Returned one : spent) {
            returned.remove(one.task().turn);
            if (one.repeat() instanceof RepeatState.NotRepeatable(ProcessId last))
                out.giveUp(one.task(), why.apply(one.task(), last));
        }
    }

    /** Fails all calls that wait here. */
    void giveUpWaiting(BiFunction<OwnedTask, RepeatState, Failure> why, CallEffects out) {
        while (!returned.isEmpty()) {
            Returned one = returned.pollFirstEntry().getValue();
            out.giveUp(one.task(), why.apply(one.task(), one.repeat()));
        }
        for (OwnedTask task; (task = next()) != null; ) out.giveUp(task, why.apply(task, RepeatState.NOT_RUN));
        // These calls are behind one that still waits for its dependencies. That one fails when it is queued.
        for (OwnedTask task : early()) {
            fresh.put(task.turn, WITHDRAWN);
            out.giveUp(task, why.apply(task, RepeatState.NOT_RUN));
        }
    }

    private List<OwnedTask> early() {
        return inTurn(
                fresh.values().stream().filter(OwnedTask.class::isInstance).map(OwnedTask.class::cast));
    }

    private static List<OwnedTask> inTurn(Stream<OwnedTask> tasks) {
        return tasks.sorted(Comparator.comparingLong(task -> task.turn)).toList();
    }

    void giveUpSent(BiFunction<OwnedTask, RepeatState, Failure> why, CallEffects out) {
        for (OwnedTask task : inTurn(sent.values().stream())) out.giveUp(task, why.apply(task, RepeatState.REPEATABLE));
    }

    int waiting() {
        int waiting = returned.size();
        for (Object call : fresh.values()) if (call instanceof OwnedTask) waiting++;
        return waiting;
    }

    int sentCount() {
        return sent.size();
    }
}
