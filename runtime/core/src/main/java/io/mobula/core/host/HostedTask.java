package io.mobula.core.host;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Message;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One push of a task or call on its host. Any thread may read the final fields; only {@link HostTasks} may use the others. */
public final class HostedTask {
    enum State {
        /** Stored arguments are being fetched. */
        FETCHING,
        /** Waits for resources. */
        READY,
        RUNNING,
        /** The body has ended; its answer waits until the refs it keeps are registered (REF-2). */
        ANSWERING,
        /** The result was sent and is held until acknowledged (TASK-5). */
        HELD,
        /** The owner died while the body ran. The resources stay taken until the body ends. */
        ABANDONED,
        GONE
    }

    static final Transitions<State> MOVES = new Transitions<>(
            "A push at its host",
            State.FETCHING,
            Map.of(
                    State.FETCHING, EnumSet.of(State.READY, State.ANSWERING, State.GONE),
                    State.READY, EnumSet.of(State.RUNNING, State.FETCHING, State.ANSWERING, State.GONE),
                    State.RUNNING, EnumSet.of(State.ANSWERING, State.ABANDONED),
                    State.ANSWERING, EnumSet.of(State.HELD, State.GONE),
                    State.HELD, EnumSet.of(State.GONE),
                    State.ABANDONED, EnumSet.of(State.GONE)));

    public final ProcessId owner;
    public final Message.Push push;
    /** Deadline on this process's clock; {@link Long#MAX_VALUE} if there is none. */
    public final long deadlineNanos;
    /** The called actor; null for a task. */
    public final @Nullable HostedActor actor;

    final HostShape shape;

    State state = State.FETCHING;
    /** True after a cancel request. A body that has not started will not start. */
    boolean cancelled;
    /** True while the body waits for another task and lends its CPU. */
    boolean blocked;
    /** True if a cancel leaves the tasks that this body has submitted running. */
    private volatile boolean sparesChildren;
    /** True if the call's method has returned a stage. Its concurrency group no longer counts it as running. */
    boolean returned;
    /** True if the task was interrupted because its bundle or its actor was withdrawn. */
    boolean evicted;
    /** True if the task's slot was given back although the task still runs. */
    boolean overdue;
    /** True while the body still runs although the task has been treated as ended. It keeps its devices. */
    boolean outlives;
    /** The task's share of the devices, from its start on. A call uses those of its actor. */
    Demand devices = Demand.NONE;
    /** True while {@link ArgumentRoom} counts the task's stored arguments. */
    boolean hasArgumentRoom;
    /** The result for the owner; set in the states ANSWERING and HELD. */
    Message.@Nullable Result result;

    /** Runtime data of the body, such as its thread and fetched arguments, for the process around the core. The core does not use it. */
    public volatile @Nullable Object run;

    HostedTask(ProcessId owner, Message.Push push, HostShape shape, long nowNanos) {
        this.owner = owner;
        this.push = push;
        this.deadlineNanos = push.budgetNanos() == Long.MAX_VALUE ? Long.MAX_VALUE : nowNanos + push.budgetNanos();
        this.shape = shape;
        this.actor = shape instanceof CallShape call ? call.actor : null;
    }

    /** The resources of the task, or of the actor whose call it is. */
    public Demand demand() {
        if (actor != null) return actor.spec.demand();
        return shape instanceof TaskShape tasks ? tasks.declared.demand() : Demand.NONE;
    }

    /** The numbers of the GPUs of the task, or of the called actor; empty if the node has none. The body may ask. */
    public Optional<List<Integer>> gpuNumbers() {
        if (actor != null) return actor.gpuNumbers();
        return shape instanceof TaskShape slots ? slots.pool.gpus.numbers(devices) : Optional.empty();
    }

    void spareChildren() {
        sparesChildren = true;
    }

    public boolean sparesChildren() {
        return sparesChildren;
    }

    /** Whether the answer brings refs to the owner. */
    public boolean answerHasRefs() {
        Message.Result sent = result;
        return sent != null && !sent.outcome().refsInside().isEmpty();
    }

    @Override
    public String toString() {
        return "push " + push.push() + " of task #" + push.task() + " of " + owner;
    }

    void become(State next) {
        state = MOVES.step(state, next, this);
    }
}
