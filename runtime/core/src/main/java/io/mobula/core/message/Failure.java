package io.mobula.core.message;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import java.util.List;
import java.util.Locale;

/** The reason why a task or an object has no value. Code outside the core turns it into an exception. */
public sealed interface Failure {
    /** The class of the body's exception, or the kind of any other failure, such as {@code owner_died}. */
    default String type() {
        if (this instanceof Application thrown && !thrown.types.isEmpty()) return thrown.types.getFirst();
        return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    /**
     * The body threw an exception.
     *
     * @param error the encoded exception
     * @param types class names of the exception and its superclasses, nearest first, for retry rules
     * @param trace the exception for lists of tasks. It does not travel, so only the host has it
     */
    record Application(Value error, List<String> types, ErrorTrace trace) implements Failure {
        public Application {
            types = List.copyOf(types);
        }

        public Application(Value error, List<String> types) {
            this(error, types, ErrorTrace.ofText(""));
        }
    }

    record Cancelled() implements Failure {}

    record DeadlinePassed() implements Failure {}

    /**
     * The task's process died in every allowed attempt.
     *
     * @param why the cause of the last death
     */
    record RetriesExhausted(int attempts, ProcessId last, String why) implements Failure {}

    /**
     * Two processes crashed while they ran the task, so it is not tried again (TASK-11).
     *
     * @param why the cause of the last crash
     */
    record Poisonous(ProcessId last, String why) implements Failure {}

    /**
     * The task used up the memory of its process, and would probably do so again.
     *
     * @param why a description that includes the sizes
     */
    record OutOfMemory(ProcessId last, String why) implements Failure {}

    /**
     * The process of an at-most-once task died, and the task may have run (TASK-6). As a host's answer it says that a child
     * process of the body has died; the owner may then try again.
     */
    record MayHaveRun(ProcessId last, String why) implements Failure {}

    record OwnerDied(RefKey ref) implements Failure {}

    record Freed(RefKey ref) implements Failure {}

    /**
     * The only copy of a value was on {@code at}, and the value cannot be recomputed.
     *
     * @param ref the object that cannot be recomputed: the lost one, or an argument of its task
     */
    record CopyLost(RefKey ref, ProcessId at, Why why) implements Failure {
        /** The reason why the value cannot be recomputed (TASK-8). */
        public enum Why {
            /** The value came from a put or an actor call, so there is no task to rerun. */
            NO_TASK(0),
            /** The task was submitted with {@code maxRetries(0)}. */
            AT_MOST_ONCE(1),
            RETRIES_EXHAUSTED(2),
            /** The owner forgot the task because its lineage was full. */
            LINEAGE_DROPPED(3),
            /** The task needs this ref, which was freed or whose owner died. */
            ARGUMENT_GONE(4),
            /** A host repeatedly failed to fetch the value, although its owner knows where it is. */
            UNREACHABLE(5),
            /** The ref's owner died, and rerunning the task that had returned the ref gave a different one (REF-11). */
            DIVERGED(6);

            private final int code;

            Why(int code) {
                this.code = code;
            }

            /** The number in frames; must never change. */
            public int code() {
                return code;
            }
        }
    }

    /**
     * No node of the cluster can ever meet this demand.
     *
     * @param nearest a description of the node that comes closest
     */
    record Infeasible(Demand demand, String nearest) implements Failure {}

    /** The task needs more than its project's whole quota. */
    record OverQuota(Demand demand, String why) implements Failure {}

    /** The task's stored arguments exceed a host's limit, or its inline arguments do not fit into one message. */
    record ArgumentsTooLarge(long bytes, long limitBytes) implements Failure {
        public static final long MOST_IN_HAND = 48 << 20;
    }

    /**
     * The actor has ended and will not restart.
     *
     * @param failure the encoded exception of its factory; empty if there was none
     * @param mayHaveRun whether the call had been sent
     */
    record ActorDied(ActorId actor, ActorEnd cause, String detail, Opaque failure, boolean mayHaveRun)
            implements Failure {}

    /** The actor's process died with the call, which may have run and must not be repeated (CALL-6). */
    record ActorUnavailable(ActorId actor, ProcessId last) implements Failure {}

    /** The task's placement group no longer exists. */
    record GroupGone(GroupId group, String why) implements Failure {}

    /** The session or the job has ended. */
    record JobEnded() implements Failure {}
}
