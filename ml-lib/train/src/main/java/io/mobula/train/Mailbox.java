package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Unlisted;
import io.mobula.run.reads.SeenFiles;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.group.Drains;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The actor that passes reports from the ranks of one attempt to the process that called {@code fit}. That process can
 * call actors, but actors cannot call it. Ranks send a report and wait; {@code fit} takes the reports, and later
 * releases the ranks.
 *
 * <p>Concurrency: one call at a time. Calls that wait return a stage, so they do not block the actor.
 */
@Unlisted
class Mailbox {
    private final Drains drains;
    private List<RankReport> reports = new ArrayList<>();
    private @Nullable CompletableFuture<List<RankReport>> taker;
    /** Waiting ranks, by the step that they have reported. */
    private final SortedMap<Long, List<Waiter>> waiting = new TreeMap<>();

    private final List<SeenFiles> seen = new ArrayList<>();
    private @Nullable String aborted;

    /** A rank that waits in its report. */
    private record Waiter(RankReport report, CompletableFuture<Boolean> released) {}

    Mailbox() {
        this(new Drains(Mobula.current()));
    }

    Mailbox(Drains drains) {
        this.drains = drains;
    }

    /** Completes when the step is released. The value says whether the next report can do without a checkpoint. */
    CompletionStage<Boolean> report(RankReport report) {
        if (aborted != null) return CompletableFuture.failedFuture(CollectiveException.aborted(aborted));
        var released = new CompletableFuture<Boolean>();
        waiting.computeIfAbsent(report.step(), step -> new ArrayList<>()).add(new Waiter(report, released));
        reports.add(report);
        deliver();
        return released;
    }

    /** Completes when there are new reports. Only one call may wait at a time. */
    CompletionStage<List<RankReport>> take() {
        var next = new CompletableFuture<List<RankReport>>();
        taker = next;
        deliver();
        return next;
    }

    void addSeen(SeenFiles files) {
        seen.add(files);
    }

    List<SeenFiles> takeSeen() {
        List<SeenFiles> taken = List.copyOf(seen);
        seen.clear();
        return taken;
    }

    private void deliver() {
        CompletableFuture<List<RankReport>> waits = taker;
        if (waits == null || reports.isEmpty()) return;
        List<RankReport> all = reports;
        reports = new ArrayList<>();
        taker = null;
        waits.complete(List.copyOf(all));
    }

    /**
     * Lets all ranks continue that wait in the report of this step. Also releases the refs to their checkpoints, which
     * are committed: otherwise this process would keep them until its next garbage collection.
     */
    void release(long step) {
        List<Waiter> ranks = waiting.remove(step);
        if (ranks == null) return;
        boolean needsNoCheckpoint = !drains.wantCheckpoint();
        for (Waiter rank : ranks) {
            rank.report().value().ifPresent(ObjectRef::release);
            rank.released().complete(needsNoCheckpoint);
        }
    }

    /** Makes all reports fail with this reason, those that wait and all later ones. */
    void abort(String why) {
        aborted = why;
        waiting.values()
                .forEach(ranks ->
                        ranks.forEach(rank -> rank.released().completeExceptionally(CollectiveException.aborted(why))));
        waiting.clear();
    }
}
