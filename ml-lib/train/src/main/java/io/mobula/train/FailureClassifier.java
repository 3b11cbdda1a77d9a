package io.mobula.train;

import io.mobula.api.Retry;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.train.checkpoint.CheckpointException;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.core.Failure;
import io.mobula.train.core.Failure.Kind;
import io.mobula.train.core.Failure.Remedy;
import io.mobula.train.data.DataException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Decides what the failure of a worker's call means for its run: who caused it, and whether a restart may help. */
final class FailureClassifier {
    private FailureClassifier() {}

    /** @param name the rank's name, {@code rank 1 (node-2)} */
    static Failure ofRank(int rank, String name, MobulaException error, Retry retry) {
        Optional<CollectiveException> collective = error.cause(CollectiveException.class);
        if (collective.isPresent()) return ofCollective(rank, collective.get());
        if (!(error instanceof TaskFailedException)) {
            return new Failure(
                    Kind.PRIMARY, OptionalInt.of(rank), name + " was lost: " + error.detail(), systemRemedy(error));
        }
        Throwable cause = causeOf(error);
        if (cause instanceof RankLost)
            return new Failure(
                    Kind.PRIMARY, OptionalInt.of(rank), name + " was lost: " + cause.getMessage(), Remedy.REGROUP);
        String what =
                cause instanceof OutOfMemoryError ? " ran out of memory: " + cause.getMessage() : " failed: " + cause;
        return new Failure(Kind.PRIMARY, OptionalInt.of(rank), name + what, userRemedy(cause, retry));
    }

    private static Failure ofCollective(int rank, CollectiveException cause) {
        String text = String.valueOf(cause.getMessage());
        return switch (cause.reason()) {
            case PEER_LOST, ABORTED -> new Failure(Kind.COLLATERAL, OptionalInt.of(rank), text, Remedy.REGROUP);
            case PEER_LEFT -> new Failure(Kind.RELAYED, OptionalInt.of(rank), text, Remedy.RESTART);
            case NOT_JOINED, INTERRUPTED -> new Failure(Kind.COLLATERAL, OptionalInt.of(rank), text, Remedy.RESTART);
            case TIMED_OUT -> new Failure(Kind.LATE, OptionalInt.of(rank), text, Remedy.RESTART);
            case MISMATCH -> {
                String line = LoopStack.line(cause.getStackTrace())
                        .map(at -> ". The call is at " + at)
                        .orElse("");
                yield new Failure(Kind.PRIMARY, OptionalInt.of(rank), text + line, Remedy.NONE);
            }
        };
    }

    /**
     * Whether a restart may help after a failure of the system. It may, unless the session was closed or the task was
     * cancelled.
     */
    private static Remedy systemRemedy(MobulaException error) {
        return error.code() == ErrorCode.SESSION_CLOSED || error.code() == ErrorCode.TASK_CANCELLED
                ? Remedy.NONE
                : Remedy.REGROUP;
    }

    private static Remedy userRemedy(Throwable cause, Retry retry) {
        // A value that cannot be encoded cannot be encoded after a restart either.
        if (cause instanceof CheckpointException) return Remedy.NONE;
        if (cause instanceof DataException data)
            return data.reason() == DataException.Reason.SHARD_UNREADABLE && data.getCause() != null
                    ? userRemedy(data.getCause(), retry)
                    : Remedy.NONE;
        if (isLasting(cause) && !retry.on().contains(cause.getClass())) return Remedy.NONE;
        return RetryRule.of(retry).appliesTo(RetryRule.typesOf(cause)) ? Remedy.RESTART : Remedy.NONE;
    }

    private static boolean isLasting(Throwable cause) {
        return cause instanceof RestartAdvice advice
                ? !advice.restartMayHelp()
                : cause instanceof RetryAdvice retry && !retry.retryMayHelp();
    }

    /** The remedy for the failure that has ended a run, as a sentence without its full stop. */
    static String advice(Failure failure, @Nullable Throwable thrown) {
        if (thrown instanceof OutOfMemoryError)
            return "The model and its batches must fit into the heap that the ranks of a node share. Raise"
                    + " executor.heap (without a cluster: -Xmx), put fewer ranks on a node, or make them smaller";
        if (failure.remedy() != Remedy.NONE) return "Fix the cause, or allow more restarts: retry(Retry.times(…))";
        boolean certain = thrown == null || thrown instanceof CheckpointException || isLasting(thrown);
        return "A restart would not help" + (certain ? "" : ", or retry(…) does not name this exception");
    }

    static Throwable causeOf(MobulaException error) {
        @Nullable Throwable cause = error.getCause();
        return cause == null ? error : cause;
    }

    /**
     * A group that does not fit into the cluster.
     *
     * @param attempt the number of the attempt, from 1. In a later attempt the group fitted before, so the cluster has
     *     lost a node, which may come back
     */
    static Failure ofPlacement(PlacementException error, int attempt) {
        boolean mistaken = attempt == 1 && error.code() == ErrorCode.PLACEMENT_INFEASIBLE;
        Remedy remedy = mistaken ? Remedy.NONE : Remedy.RESTART;
        if (error.code() == ErrorCode.GROUP_REMOVED) remedy = Remedy.REGROUP; // a node died just after the reservation
        return new Failure(
                Kind.PRIMARY, OptionalInt.empty(), "the workers could not be placed: " + error.detail(), remedy);
    }

    static Failure ofFetch(long step, MobulaException error) {
        return new Failure(
                Kind.COLLATERAL,
                OptionalInt.empty(),
                "could not fetch the checkpoint of report " + step + ": " + error.detail(),
                systemRemedy(error));
    }
}
