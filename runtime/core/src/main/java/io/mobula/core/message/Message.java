package io.mobula.core.message;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import java.util.List;
import java.util.Optional;

/**
 * A message from one process to another. It does not name its sender, which is the session's peer. A session never
 * loses, duplicates or reorders messages while both processes live (TASK-4).
 *
 * <p>A push is one sending of a task to a host. Hosts identify it by owner, task number and push number; push numbers
 * of a task are not reused (TASK-1, TASK-2).
 */
public sealed interface Message {
    /** A message from a task's owner to the host that runs it. */
    sealed interface ToHost extends Message {}

    /** A message from a host to the owner of its tasks. */
    sealed interface ToOwner extends Message {}

    /** A message about references, between any two processes (REF-*). */
    sealed interface AboutRefs extends Message {}

    /**
     * Asks the host to run a task or an actor call.
     *
     * @param attempt starts at 1; pushes that certainly did not run are not counted (TASK-3)
     * @param precedence orders the tasks that wait at the host; child tasks derive theirs from it
     * @param lifetime the lifetime of child tasks, unless this is a call
     * @param refs all refs in {@code work}, pinned by the owner until this message is closed (REF-1). A ref that
     *     differs from the one in {@code work} is its replacement, for the same object (REF-11)
     * @param dependencies the finished values that the body needs, in the order of its captures
     * @param budgetNanos time left until the deadline when sent, so that no clocks are compared; {@link Long#MAX_VALUE}
     *     without a deadline
     */
    record Push(
            long task,
            int push,
            TaskId id,
            ProcessId job,
            int attempt,
            int shape,
            Precedence precedence,
            Lifetime lifetime,
            List<Dependency> dependencies,
            List<RefKey> refs,
            long budgetNanos,
            Work work)
            implements ToHost {}

    /**
     * Asks the host to interrupt or drop a task. The host still answers with a {@link Result} (TASK-7).
     *
     * @param alone whether the task's children keep running (TASK-9)
     */
    record Cancel(long task, int push, boolean alone) implements ToHost {}

    /** Tells the host that a result was accepted or is stale, so it can forget the task (TASK-5). */
    record ResultAck(long task, int push, Verdict verdict) implements ToHost {
        public enum Verdict {
            OK,
            STALE
        }
    }

    /**
     * Reports the progress of a stream's consumer (STR-3, STR-4). Neither number decreases within a push.
     *
     * @param upTo number of elements consumed
     * @param delivered number of elements received, which need not be sent again
     */
    record Taken(long task, int push, long upTo, long delivered) implements ToHost {}

    /** Tells the host that the refs in a stream element are registered, so it can unpin them (STR-5). */
    record Kept(long task, int push, long index) implements ToHost {}

    /**
     * Defines the number of a shape (tasks with equal needs) in this session, before the shape's first push.
     *
     * @param share the job of the tasks; empty for the owner's own job
     */
    record Declare(int shape, Demand demand, Optional<BundleId> bundle, Optional<Share> share) implements ToHost {
        public Declare(int shape, Demand demand, Optional<BundleId> bundle) {
            this(shape, demand, bundle, Optional.empty());
        }
    }

    /**
     * Asks the host to return up to {@code count} tasks that have not started, last first, because other hosts have
     * room.
     */
    record Recall(int shape, int count) implements ToHost {}

    /** Asks a node to start an executor for the job. The cluster view shows it when it is there. */
    record StartExecutor(ProcessId job) implements ToHost {}

    /** Asks a new executor to load its job's code. */
    record Prepare() implements ToHost {}

    /** Answers {@link Prepare}, also if the code cannot be loaded: the first task then reports why. */
    record Prepared() implements ToOwner {}

    /** Defines a shape number as calls to one concurrency group of an actor in the given epoch (CALL-1). */
    record Bind(int shape, ActorId actor, int epoch, String lane) implements ToHost {}

    /**
     * Gives an owner more credits for pushing tasks of a shape. An owner starts with one for each task that fits into
     * the node at once. A push spends a credit, and its result or refusal returns it.
     */
    record Grant(int shape, int credits) implements ToOwner {}

    /** Takes credits away from an owner, so that it can have fewer open pushes of the shape. */
    record Revoke(int shape, int credits) implements ToOwner {}

    /**
     * Reports the host's load from other owners, minus the resources that this owner's blocked bodies have lent. It is
     * sent after large changes, and may be stale on arrival.
     *
     * @param thousandths part of the host's slots; above 1,000 if tasks wait, negative if more is lent than used
     */
    record Load(int thousandths) implements ToOwner {}

    /**
     * Returns a task that has not run. The host forgets it, and it counts as no attempt (TASK-3).
     *
     * @param missed the dependencies that could not be fetched, if that is the reason
     */
    record Refused(long task, int push, Reason reason, List<RefKey> missed) implements ToOwner {
        public Refused(long task, int push, Reason reason) {
            this(task, push, reason, List.of());
        }

        public enum Reason {
            /** The owner has more open pushes than its credits allow. */
            NO_CREDIT(1),
            /** The node is being drained and accepts no new tasks. */
            DRAINING(2),
            /** No such actor lives here in that epoch, or no such bundle is reserved here. */
            NOT_HERE(3),
            /** The bytes of an argument are not where the push said (TASK-8). */
            ARGUMENT_MISSED(4),
            /** The owner recalled the task before it started. */
            RECALLED(5);

            private final int code;

            Reason(int code) {
                this.code = code;
            }

            /** The number in frames; must never change. */
            public int code() {
                return code;
            }
        }
    }

    /**
     * The outcome of a push, which the host keeps until {@link ResultAck} (TASK-5).
     *
     * @param kept borrows of refs that the owner sent and the host still holds (REF-2)
     */
    record Result(long task, int push, Outcome outcome, List<CarriedBorrow> kept, long runNanos) implements ToOwner {}

    /**
     * Delivers one element of a stream (STR-1).
     *
     * @param index counts from 0 without gaps; a push that replaces a lost one continues its count
     */
    record Emit(long task, int push, long index, Outcome outcome) implements ToOwner {}

    /** Asks a ref's owner to cancel the task that computes its value. */
    record CancelRequest(RefKey ref, boolean alone) implements Message {}

    /** Registers the sender as a holder of the ref. The number makes repetition and reordering harmless (REF-3). */
    record Borrow(RefKey ref, long number) implements AboutRefs {}

    record BorrowAck(RefKey ref, long number, Standing standing) implements AboutRefs {
        public enum Standing {
            HELD,
            FREED
        }
    }

    record Release(RefKey ref, long number) implements AboutRefs {}

    /** Asks a ref's owner to send the outcome as soon as there is one. */
    record Resolve(RefKey ref) implements AboutRefs {}

    record Resolved(RefKey ref, Outcome outcome) implements AboutRefs {}

    /** Tells a process to delete copies that are no longer needed. */
    record Free(List<CopyKey> copies) implements AboutRefs {}

    /** Tells the owner that a copy could not be fetched from {@code at} (REF-12). */
    record CopyMissed(CopyKey copy, ProcessId at) implements AboutRefs {}

    /**
     * Asks a process to keep its copy, if it has one, until the owner frees it. {@link CopyReport} answers (REF-12).
     */
    record CopyAsked(CopyKey copy) implements AboutRefs {}

    /** Tells the owner whether the sender has the copy and will keep it. */
    record CopyReport(CopyKey copy, boolean here) implements AboutRefs {}

    /** Asks a process to fetch a copy and keep it until the owner frees it. {@link CopyReport} answers (REF-13). */
    record CopyWanted(Outcome.Stored value) implements AboutRefs {}

    /** Tells a process that it may evict these copies, because other processes keep them (REF-13). */
    record CopiesSpared(List<CopyKey> copies) implements AboutRefs {}

    /** Asks the owner to keep the value on this many nodes. {@link Persisted} answers (REF-13). */
    record Persist(RefKey ref, int copies, long number) implements AboutRefs {}

    /** Reports how many nodes keep the value, at most the number that {@link Persist} asked for. */
    record Persisted(RefKey ref, int copies, long number) implements AboutRefs {}

    /** A {@link Borrow} that is sent inside a result to the ref's owner. */
    record CarriedBorrow(RefKey ref, long number) {}
}
