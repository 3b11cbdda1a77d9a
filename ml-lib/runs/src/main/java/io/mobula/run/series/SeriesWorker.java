package io.mobula.run.series;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.series.ItemSource.Need;
import io.mobula.run.series.ItemSource.Stop;
import io.mobula.run.series.ItemSource.Turn;
import io.mobula.run.series.SeriesRules.Decision;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Starts the runs of one backfill or refresh, and reports their ends to its source.
 *
 * <p>Each call is one turn, which commits at most one transaction. A run starts in that transaction, so no crash and no
 * second worker starts an item twice.
 */
public final class SeriesWorker implements Worker {
    /** The pause after an obstacle. It also limits the wait for progress that another process has stored. */
    private static final long RETRY_MILLIS = 5_000;

    private final RunClient client;
    private final ItemSource source;
    private final RecordJournal journal;
    private final RunStore runs;

    /** For each run under way: completes when the run may have changed since it was read. */
    private final Map<String, CompletableFuture<?>> watches = new HashMap<>();

    public SeriesWorker(RunClient client, ItemSource source) {
        this.client = client;
        this.source = source;
        this.journal = client.journal().monotonic();
        this.runs = new RunStore(journal);
    }

    @Override
    public Wake work() {
        Turn turn = source.beginTurn().orElse(null);
        if (turn == null) return Wake.NEVER;
        reportStops(turn);
        try {
            if (triesToStart(turn)) return Wake.AT_ONCE;
        } catch (RegisteredWorkflows.Refusal
                | ActorException
                | ObjectLostException
                | ObjectStoreFullException obstacle) {
            turn.setNote(Worker.describe(obstacle));
            turn.changes().ifPresent(journal::commit);
            return Wake.NEVER.orAt(client.now() + RETRY_MILLIS);
        }
        Optional<Transaction> changes = turn.changes();
        if (changes.isEmpty())
            return Wake.NEVER
                    .orOn(CompletableFuture.anyOf(watches.values().toArray(CompletableFuture<?>[]::new)))
                    .orAt(client.now() + RETRY_MILLIS);
        journal.commit(changes.get());
        return Wake.AT_ONCE;
    }

    private void reportStops(Turn turn) {
        List<String> running = turn.running();
        watches.keySet().retainAll(new HashSet<>(running));
        watches.values().removeIf(CompletableFuture::isDone);
        for (String id : running) if (!watches.containsKey(id)) look(id).ifPresent(stop -> turn.runStopped(id, stop));
    }

    private Optional<Stop> look(String id) {
        return runs.find(id).map(this::watchUnlessStopped).orElse(Optional.of(new Stop.Deleted()));
    }

    @CanIgnoreReturnValue
    private Optional<Stop> watchUnlessStopped(RunStore.Stored stored) {
        RunSummary run = stored.summary();
        if (run.state().hasEnded()) return Optional.of(new Stop.Ended(run));
        if (client.isOrphaned(run)) return Optional.of(new Stop.Orphaned());
        CompletableFuture<Void> change = journal.changed(Streams.RUN.of(run.id()), stored.version());
        // A run does not change when it stops with its embedded program.
        watches.put(
                run.id(),
                client.storage().isEmbedded()
                        ? CompletableFuture.anyOf(change, client.storage().whenEnded(run.program()))
                        : change);
        return Optional.empty();
    }

    /** Takes items until one needs a run. Returns whether it has tried to commit the turn with a new run. */
    private boolean triesToStart(Turn turn) {
        for (int skipped = 0; ; skipped++) {
            Decision decision = SeriesRules.next(turn.load(), skipped);
            if (decision == Decision.END_SERIES) turn.endSeries();
            if (decision != Decision.TAKE_ITEM) return false;
            switch (turn.takeItem()) {
                case Need.Nothing() -> {}
                case Need.EndOf(RunStore.Stored other) -> {
                    watchUnlessStopped(other);
                    return false;
                }
                case Need.NewRun(var run, var changes) -> {
                    var _ = new RegisteredWorkflows(client).tryStart(run, changes);
                    return true;
                }
            }
        }
    }
}
