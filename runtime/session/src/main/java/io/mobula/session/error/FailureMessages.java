package io.mobula.session.error;

import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectReleasedException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.api.spi.MapBatch;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SecretMask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a failure into the exception that the user sees. Its message says what failed, why, and what to do. */
public final class FailureMessages {
    /** The session in which a failure is read. */
    public interface Context {
        /** Decodes the exception of a task or an actor call. */
        Thrown thrown(Failure.Application failure);

        /** Decodes the exception of an actor's factory. */
        Thrown thrownByFactory(Opaque failure);

        /** The exception for a task that ended because the session did. */
        MobulaException endOf(String task);

        /** Called with the exception that reports the death of a ref's owner, before it is thrown. */
        void ownerDied(RefKey ref, MobulaException exception);
    }

    private static final int MAX_ITEM_CHARS = 80;

    private FailureMessages() {}

    /** @param subject the name of the failed task, call or object */
    public static MobulaException exception(Failure failure, String subject, Context session) {
        String name = PrintableText.of(subject);
        return switch (failure) {
            case Failure.Application application -> failed(session.thrown(application));
            case Failure.Cancelled() ->
                new TaskCancelledException(ErrorCode.TASK_CANCELLED, name + " was cancelled", null);
            case Failure.DeadlinePassed() ->
                new TaskTimedOutException(
                        ErrorCode.TASK_TIMED_OUT,
                        name
                                + " passed its deadline and was interrupted. Give it more time with timeout(…) or"
                                + " withDeadline(…)",
                        null);
            case Failure.RetriesExhausted(int attempts, ProcessId last, String why) ->
                new TaskLostException(
                        ErrorCode.TASK_LOST_RETRIES_EXHAUSTED,
                        name + " was lost: all " + attempts
                                + " allowed attempts ended with the process they ran in, the last with " + last + " ("
                                + why
                                + "). Raise maxRetries (default 3), or find out what kills the processes: `mobula"
                                + " events`",
                        null);
            case Failure.Poisonous(ProcessId last, String why) ->
                new TaskLostException(
                        ErrorCode.POISON_TASK,
                        name + " ran in two processes that crashed, and is not tried in a third: the last was "
                                + last
                                + ", and " + why
                                + ". Run it alone to see what it does; if it needs more memory, raise executor.heap",
                        null);
            case Failure.OutOfMemory(ProcessId last, String why) ->
                outOfMemory(
                        name + " ran out of memory, and ended its process " + last + ": " + why
                                + ". A task that ends its process in this way is not retried",
                        new OutOfMemoryError(why));
            case Failure.MayHaveRun(ProcessId last, String why) ->
                new TaskLostException(
                        ErrorCode.TASK_MAY_HAVE_RUN,
                        name + " was on " + last
                                + " when that process died (" + why
                                + "); it may have run, and maxRetries(0) forbids running it twice."
                                + " Check its effects, or make it idempotent and allow retries",
                        null);
            case Failure.OwnerDied(var ref) -> ownerDied(ref, session);
            case Failure.Freed(var ref) ->
                new ObjectReleasedException(
                        ErrorCode.OBJECT_RELEASED,
                        "Object " + ref
                                + " was freed: nobody held it any more. Keep the ref for as long as the value is"
                                + " needed; a ref that came with a task is valid until the task ends",
                        null);
            case Failure.CopyLost(var ref, ProcessId at, var why) -> LostObjectMessages.exception(ref, at, why);
            case Failure.OverQuota(var demand, String why) ->
                new PlacementException(
                        ErrorCode.PLACEMENT_INFEASIBLE,
                        name + " asks for " + demand + ", but " + why,
                        Map.of("limit", "quota"),
                        null);
            case Failure.Infeasible(var demand, String nearest) ->
                new PlacementException(
                        ErrorCode.PLACEMENT_INFEASIBLE,
                        name + " asks for " + demand + ", which no node can provide: " + nearest
                                + ". Ask for less, or add such a node",
                        null);
            case Failure.ArgumentsTooLarge(long bytes, long limitBytes)
            when limitBytes == Failure.ArgumentsTooLarge.MOST_IN_HAND ->
                new PlacementException(
                        ErrorCode.ARGUMENTS_TOO_LARGE,
                        "%s was not run: its arguments take %,d bytes together, and at most %,d travel with a task. Combine the refs with all(…), and capture the combined ref"
                                .formatted(name, bytes, limitBytes),
                        null);
            case Failure.ArgumentsTooLarge(long bytes, long limitBytes) ->
                new PlacementException(
                        ErrorCode.ARGUMENTS_TOO_LARGE,
                        "%s was not run: its stored arguments take %,d bytes together, and the node keeps at most %,d free for the arguments of all its tasks. Pass smaller parts, or raise mobula.store.memory (or mobula.store.argument-share) on the nodes"
                                .formatted(name, bytes, limitBytes),
                        null);
            case Failure.ActorDied died -> actorDied(died, name, session);
            case Failure.ActorUnavailable(ActorId actor, ProcessId last) ->
                new ActorUnavailableException(
                        ErrorCode.ACTOR_UNAVAILABLE,
                        name + " was at " + actor + " on " + last
                                + " when that process died; it may have run, and the actor is being restarted."
                                + " Check its effects and call again, or allow repeats with maxRetries(…)",
                        null);
            case Failure.GroupGone(GroupId group, String why) ->
                new PlacementException(
                        ErrorCode.GROUP_REMOVED,
                        name + " was submitted to " + group + ", which is gone: " + why
                                + ". Keep the group open until its tasks and actors have ended",
                        null);
            case Failure.JobEnded() -> session.endOf(name);
        };
    }

    private static MobulaException ownerDied(RefKey ref, Context session) {
        String remedy = ref.owner().isNode()
                ? "Allow retries for the task that returns the ref, start it with submit(…) rather than"
                        + " submitMany or stream, and read the ref in the process that submitted it. Or create"
                        + " the object in the driver"
                : "An object ends with the program that made it. Keep its value in a detached actor";
        var exception = new ObjectLostException(
                ErrorCode.OWNER_DIED,
                "Object " + ref + " is gone: its owner " + ref.owner()
                        + " died, and this process has no task that could create the ref again. " + remedy,
                null);
        session.ownerDied(ref, exception);
        return exception;
    }

    private static MobulaException actorDied(Failure.ActorDied died, String name, Context session) {
        Throwable thrown = died.failure().isEmpty()
                ? null
                : session.thrownByFactory(died.failure()).error();
        return DeadActorMessages.exception(name, died, thrown);
    }

    /** The exception for a batch of a map that has failed as a whole. A failed dependency keeps its own name. */
    public static MobulaException ofBatch(Failure failure, String map, String items, Context session) {
        String subject = map + " (" + items + ")";
        if (!(failure instanceof Failure.Application application)) return exception(failure, subject, session);
        Thrown thrown = session.thrown(application);
        String task = thrown.task().equals(map) ? subject : thrown.task();
        return failed(new Thrown(task, thrown.node(), thrown.attempt(), thrown.error()));
    }

    /** The exception for an item of a map. */
    public static TaskFailedException ofItem(String map, long index, @Nullable Object item, MapBatch.Failure failure) {
        String subject = "Item " + index + " (" + shortText(item) + ") of " + map;
        TaskFailedException plain = failed(new Thrown(subject, failure.node(), failure.attempt(), failure.error()));
        return new TaskFailedException(plain.code(), plain.detail(), Map.of("item", index), failure.error());
    }

    private static String shortText(@Nullable Object item) {
        if (item == null) return "null";
        try {
            String text = item.getClass().isArray()
                    ? item.getClass().getTypeName()
                    : SecretMask.ofProcess().apply(item.toString());
            return text.length() <= MAX_ITEM_CHARS ? text : text.substring(0, MAX_ITEM_CHARS) + "…";
        } catch (RuntimeException | StackOverflowError ofItsOwnCode) {
            return item.getClass().getTypeName();
        }
    }

    private static TaskFailedException failed(Thrown thrown) {
        String task = PrintableText.of(thrown.task());
        String where = thrown.attempt() > 1 ? thrown.node() + ", attempt " + thrown.attempt() : thrown.node();
        if (thrown.error() instanceof OutOfMemoryError)
            return outOfMemory(
                    task + " ran out of memory on " + where + ": "
                            + thrown.error().getMessage()
                            + (thrown.attempt() > 1 ? "" : ". It is retried only if retry(…) names OutOfMemoryError"),
                    thrown.error());
        return new TaskFailedException(
                ErrorCode.TASK_FAILED,
                task + " failed on " + where + ": " + RemoteCauses.describe(thrown.error())
                        + MissingFile.hint(thrown.error(), thrown.node()),
                thrown.error());
    }

    private static TaskFailedException outOfMemory(String what, Throwable cause) {
        return new TaskFailedException(
                ErrorCode.OUT_OF_MEMORY, what + ". Let it use less memory, or give it more", cause);
    }
}
