package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.PushId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** An event for tasks at their owner. */
public sealed interface TaskEvent {
    /** An event for one task, which it names by the task's number. */
    sealed interface ByNumber extends TaskEvent {
        long task();
    }

    record Submitted(OwnedTask task) implements TaskEvent {}

    record DependencyEnded(long task, int index, Outcome outcome) implements ByNumber {}

    /** The placer has chosen {@code host} and used one of its credits. */
    record Assigned(OwnedTask task, ProcessId host) implements TaskEvent {}

    /** The placer cannot place the task. */
    record Unplaceable(OwnedTask task, Failure failure) implements TaskEvent {}

    record ResultArrived(ProcessId from, Message.Result result) implements TaskEvent {}

    record RefusedArrived(ProcessId from, Message.Refused refused) implements TaskEvent {}

    record EmitArrived(ProcessId from, Message.Emit emit) implements TaskEvent {}

    /** The consumer of a stream has taken all elements with an index below {@code upTo}. */
    record ElementsTaken(long task, long upTo) implements ByNumber {}

    /**
     * A process has died.
     *
     * @param why the cause in words
     * @param ran the pushes whose bodies may have caused the death; for other pushes it costs no attempt
     */
    record ProcessDied(ProcessId process, String why, List<PushId> ran, Blame blame) implements TaskEvent {}

    /** Replaces the processes that are known to be dead. */
    record EarlierDeaths(ProcessSet processes) implements TaskEvent {}

    /** This process cannot reach the host, and another host can run tasks of this shape. */
    record HostOutOfReach(ProcessId host, int shape) implements TaskEvent {}

    /** The part that running bodies had in the death of their process. */
    enum Blame {
        /** Each listed push may have caused it. If none is listed, each push on the process may have. */
        SUSPECTED,
        /** The listed pushes used up the memory and would do so again. */
        OUT_OF_MEMORY,
        /** The process fell silent. It may only have been slow or cut off. */
        UNCERTAIN,
        /** No body caused it. */
        NONE
    }

    /** A ref whose owner has died has a replacement for the same object (REF-11). An empty {@code replacement} means that no task here uses the old ref any more. */
    record RefReplaced(RefKey ref, Optional<RefKey> replacement) implements TaskEvent {}

    record RetryDue(long task, int attempt) implements ByNumber {}

    /**
     * The task is cancelled, for the reason in {@code failure}: the user's request, the deadline or the end of the session.
     *
     * @param alone true if the tasks that its body has submitted continue
     */
    record GivenUp(long task, Failure failure, boolean alone) implements ByNumber {
        public GivenUp(long task, Failure failure) {
            this(task, failure, false);
        }
    }

    /** The task recomputes a value that nothing needs any more (TASK-8). */
    record Abandoned(long task) implements ByNumber {}

    /** Asks whether the task waits for a node, and with which shape. */
    record Asked(long task, Consumer<Optional<Shape>> answer) implements ByNumber {}

    /** Asks how many tasks would be cancelled if the session closed. */
    record UnendedAsked(Consumer<Long> answer) implements TaskEvent {}

    /** Asks a shard to add its waiting tasks to the census, and then to pass it to {@code answer}. */
    record PendingAsked(PendingCensus census, Consumer<PendingCensus> answer) implements TaskEvent {}

    /** The session has ended. All tasks without an outcome are cancelled. */
    record Closed() implements TaskEvent {}
}
