package io.mobula.trigger.exec;

import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillProgress;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.workflow.Cause;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts the runs of one backfill, each in a transaction with the backfill's progress, and counts their ends. */
public final class BackfillWorker implements Worker {
    public static final Duty DUTY = new Duty(BackfillStore.KIND, BackfillWorker::new);

    /** A backfill stops if this many runs have failed before one has succeeded. */
    private static final int MOST_EARLY_FAILURES = 10;

    private static final int MOST_LEFT_OUT_AT_ONCE = 1_000;
    private static final long RETRY_MILLIS = 5_000;

    private final RunClient client;
    private final String id;
    private final BackfillStore store;
    private final RunStore runs;
    /** For each run under way: completes when the run may have changed since it was read. */
    private final Map<String, CompletableFuture<Void>> watches = new HashMap<>();

    private @Nullable BackfillPlan cachedPlan;

    BackfillWorker(RunClient client, String id) {
        this.client = client;
        this.id = id;
        this.store = new BackfillStore(client.storage().journal().monotonic());
        this.runs = new RunStore(store.journal());
    }

    @Override
    public Wake work() {
        Optional<StoredBackfill> found = store.find(id).filter(backfill -> !backfill.hasEnded());
        if (found.isEmpty()) return Wake.NEVER;
        StoredBackfill backfill = found.get();
        if (cachedPlan == null) {
            Optional<String> refresh = store.refresh(id);
            if (refresh.isPresent()) return BackfillRefresh.follow(store, backfill, refresh.get());
            if (store.require(id).hasEnded()) return Wake.NEVER; // since it was read, so it may have had a refresh
            cachedPlan = store.plan(id);
        }
        BackfillPlan plan = cachedPlan;
        BackfillProgress progress = countEnded(backfill.progress());
        boolean isHopeless =
                progress.counts().succeeded() == 0 && progress.counts().failed() >= MOST_EARLY_FAILURES;
        Optional<BackfillItems.Item> next =
                isHopeless ? Optional.empty() : plan.items().after(progress.position());
        if (next.isPresent() && progress.running().size() < plan.concurrency())
            return startNext(backfill, plan, progress);
        if (next.isEmpty() && progress.running().isEmpty()) progress = end(progress, plan);
        if (progress.equals(backfill.progress()))
            return Wake.NEVER.orOn(CompletableFuture.anyOf(watches.values().toArray(CompletableFuture<?>[]::new)));
        store.update(backfill, progress);
        return Wake.AT_ONCE;
    }

    private BackfillProgress countEnded(BackfillProgress before) {
        watches.keySet().retainAll(new HashSet<>(before.running()));
        watches.values().removeIf(CompletableFuture::isDone);
        BackfillProgress progress = before;
        for (String run : before.running()) {
            if (watches.containsKey(run)) continue;
            Optional<RunStore.Stored> stored = runs.find(run);
            RunSummary.State state = new RunFeed(runs.journal())
                    .firstEnd(run)
                    .or(() -> stored.map(found -> EarlierRuns.state(client, found)))
                    .orElse(RunSummary.State.CANCELLED);
            if (state.hasEnded()) progress = progress.finished(run, state);
            else
                watches.put(
                        run,
                        runs.journal()
                                .changed(
                                        Streams.RUN.of(run),
                                        stored.orElseThrow().version()));
        }
        return progress;
    }

    private Wake startNext(StoredBackfill backfill, BackfillPlan plan, BackfillProgress from) {
        BackfillProgress progress = from;
        for (int i = 0; i < MOST_LEFT_OUT_AT_ONCE; i++) {
            Optional<BackfillItems.Item> item = plan.items().after(progress.position());
            if (item.isEmpty()) break;
            EarlierRuns.Latest latest =
                    EarlierRuns.latest(client, plan.workflow(), item.get().key());
            if (plan.needsRun(latest.state()))
                return start(
                        backfill,
                        progress,
                        item.get(),
                        run(plan, item.get(), latest.nextKey(item.get().key())));
            progress = progress.leftOut(item.get());
        }
        store.update(backfill, progress);
        return Wake.AT_ONCE;
    }

    private RegisteredWorkflows.CausedRun run(BackfillPlan plan, BackfillItems.Item item, String key) {
        var cause = new StoredCause(Cause.Kind.BACKFILL.name(), id, List.of(), Map.of("partition", item.partition()))
                .in(plan.items().zoneOfRuns());
        return new RegisteredWorkflows.CausedRun(
                plan.workflow(), key, plan.inputJson(), item.timeMillis().orElseGet(client::now), cause);
    }

    private Wake start(
            StoredBackfill backfill,
            BackfillProgress progress,
            BackfillItems.Item item,
            RegisteredWorkflows.CausedRun run) {
        try {
            var _ = new RegisteredWorkflows(client)
                    .tryStart(run, started -> backfill.write(progress.started(item, started)));
            return Wake.AT_ONCE;
        } catch (RegisteredWorkflows.Refusal
                | ActorException
                | ObjectLostException
                | ObjectStoreFullException obstacle) {
            BackfillProgress waiting = progress.withNote(Worker.describe(obstacle));
            if (!waiting.equals(backfill.progress())) store.update(backfill, waiting);
            return Wake.NEVER.orAt(client.now() + RETRY_MILLIS);
        }
    }

    private BackfillProgress end(BackfillProgress progress, BackfillPlan plan) {
        if (progress.counts().failed() == 0) return progress.ended(BackfillStatus.State.SUCCEEDED, "");
        boolean isCutShort = plan.items().after(progress.position()).isPresent();
        return progress.ended(
                BackfillStatus.State.FAILED,
                (isCutShort ? "It has stopped, because its first runs have all failed. " : "") + "`mobula runs list "
                        + plan.workflow()
                        + " --state failed" + client.storage().project().asOption()
                        + "` lists the failed runs. To repeat only those, start it again with --missing --failed");
    }
}
