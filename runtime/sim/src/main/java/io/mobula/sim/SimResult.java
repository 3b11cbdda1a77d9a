package io.mobula.sim;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The outcome of a simulated task or call, with the history needed to check it. */
final class SimResult {
    final RefKey ref;
    final Script script;
    final List<SimResult> arguments;
    final int maxRetries;
    final long deadlineNanos;
    final Shape.Target target;
    final Demand demand;
    /** A call's position in its lane. */
    long turn;

    /** The hosts to which the task or call was sent. */
    final Set<ProcessId> hosts = new TreeSet<>();

    boolean cancelled;
    /** Whether this call makes its actor exit. */
    boolean exits;
    /** Whether this call makes its actor move. */
    boolean moves;
    /** Whether an element of this stream has reached its owner. */
    boolean hasElements;
    /** Number of lives that have given this call back while it ran. */
    int handedBack;
    /** Whether the ref is in its owner's reference table. */
    boolean escaped;
    /** Number of holders of the ref: the user, and unfinished tasks that take it as an argument. */
    int holders = 1;

    /** Number of times that the task has started, on any host. */
    int starts;

    /** Whether the owner has ever freed the ref. It may have been revived since. */
    boolean freed;
    /** Whether the user was told that two nodes keep the value. */
    boolean persisted;
    /** Whether the value was lost and is being recomputed. */
    boolean recomputing;
    /** Number of starts during the current recomputation. */
    int startsInRecomputation;

    private @Nullable Outcome outcome;
    private final long expected;
    private final List<Runnable> waiters = new ArrayList<>();

    SimResult(RefKey ref, Script script, List<SimResult> arguments, int maxRetries, long deadlineNanos, Shape shape) {
        this.ref = ref;
        this.script = script;
        this.arguments = arguments;
        this.maxRetries = maxRetries;
        this.deadlineNanos = deadlineNanos;
        this.target = shape.target();
        this.demand = shape.demand();
        this.expected =
                script.result(arguments.stream().map(SimResult::expected).toList());
    }

    ProcessId owner() {
        return ref.owner();
    }

    @Nullable
    Outcome outcome() {
        return outcome;
    }

    void complete(Outcome value) {
        if (outcome != null) throw new IllegalStateException(this + " completed twice: " + outcome + ", then " + value);
        outcome = value;
        waiters.forEach(Runnable::run);
        waiters.clear();
    }

    /** Replaces the outcome after a lost value was recovered, or finally lost. */
    void renew(Outcome value) {
        recomputing = false;
        outcome = value;
    }

    void onEnd(Runnable waiter) {
        if (outcome != null) waiter.run();
        else waiters.add(waiter);
    }

    boolean isCall() {
        return target instanceof Shape.ActorLane;
    }

    boolean isRouted() {
        return target instanceof Shape.ActorLane lane && lane.actor().equals(SimRoute.ID);
    }

    long expected() {
        return expected;
    }

    @Override
    public String toString() {
        return "task #" + ref.run() + " of " + ref.owner();
    }
}
