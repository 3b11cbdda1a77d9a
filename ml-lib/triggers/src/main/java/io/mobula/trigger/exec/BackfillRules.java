package io.mobula.trigger.exec;

import io.mobula.run.log.RunSummary;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillProgress;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides which items of a backfill get a run, and how it ends. Pure.
 *
 * <p>An item whose run had not ended when the backfill began is never left out. If that run does the same work, the backfill
 * counts it as its own. Otherwise the item gets another run after its end.
 */
final class BackfillRules {
    /** A backfill stops if this many runs have failed before one has succeeded. */
    private static final int MAX_EARLY_FAILURES = 10;

    /**
     * The latest run of an item.
     *
     * @param isRecent whether it has changed since the backfill began
     * @param doesSameWork asked only if it matters, because the answer needs the run's input
     */
    record Latest(RunSummary.State state, boolean isRecent, BooleanSupplier doesSameWork) {}

    enum Decision {
        START,
        LEAVE_OUT,
        /** Count the latest run as the backfill's own. */
        SHARE,
        /** Decide again after the end of the latest run. */
        AWAIT
    }

    private BackfillRules() {}

    /** Empty if all items are taken, or if the backfill has given up. */
    static Optional<BackfillItems.Item> nextItem(BackfillPlan plan, BackfillProgress progress) {
        boolean isHopeless =
                progress.counts().succeeded() == 0 && progress.counts().failed() >= MAX_EARLY_FAILURES;
        return isHopeless ? Optional.empty() : plan.items().after(progress.position());
    }

    static Decision decide(BackfillPlan plan, Optional<Latest> latest) {
        if (latest.isEmpty()) return plan.needsRun(Optional.empty()) ? Decision.START : Decision.LEAVE_OUT;
        Latest run = latest.get();
        if (!run.state.hasEnded())
            return run.state != RunSummary.State.CANCELLING && run.doesSameWork.getAsBoolean()
                    ? Decision.SHARE
                    : Decision.AWAIT;
        if (plan.needsRun(Optional.of(run.state))) return Decision.START;
        if (!run.isRecent) return Decision.LEAVE_OUT;
        return run.doesSameWork.getAsBoolean() ? Decision.SHARE : Decision.START;
    }

    /** @param projectOption selects the backfill's project in a command */
    static BackfillProgress end(BackfillPlan plan, BackfillProgress progress, String projectOption) {
        if (progress.counts().failed() == 0) return progress.ended(BackfillStatus.State.SUCCEEDED, "");
        boolean isCutShort = plan.items().after(progress.position()).isPresent();
        return progress.ended(
                BackfillStatus.State.FAILED,
                (isCutShort ? "It has stopped, because its first runs have all failed. " : "") + "`mobula runs list "
                        + plan.workflow() + " --state failed" + projectOption
                        + "` lists the runs that are still failed. To repeat only those, start it again with --failed");
    }
}
