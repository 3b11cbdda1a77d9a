package io.mobula.trigger.exec;

import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillProgress;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.workflow.Cause;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts the runs of one backfill, each in a transaction with the backfill's progress, and counts their ends.
 *
 * <p>An item whose run had not ended when the backfill began is never left out. If that run does the same work, the backfill
 * counts it as its own. Otherwise the item gets another run after its end.
 */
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
    private final Map<String, CompletableFuture<?>> watches = new HashMap<>();

    private @Nullable BackfillPlan cachedPlan;

    BackfillWorker(RunClient client, String id) {
        this.client = client;
        this.id = id;
        this.store = new BackfillStore(client.journal().monotonic());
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
            cachedPlan = store.plan(id).orElseThrow();
        }
        BackfillPlan plan = cachedPlan;
        BackfillProgress progress = countEnded(backfill.progress());
        boolean isHopeless =
                progress.counts().succeeded() == 0 && progress.counts().failed() >= MOST_EARLY_FAILURES;
        Optional<BackfillItems.Item> next =
                isHopeless ? Optional.empty() : plan.items().after(progress.position());
        if (next.isPresent() && progress.running().size() < plan.concurrency())
            return tryNext(backfill, plan, progress);
        if (next.isEmpty() && progress.running().isEmpty()) progress = end(progress, plan);
        return storeOrWait(backfill, progress);
    }

    private Wake storeOrWait(StoredBackfill backfill, BackfillProgress progress) {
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
            RunSummary.State state = stored.map(found -> EarlierRuns.state(client, found))
                    .or(() -> new RunFeed(runs.journal()).lastEnd(run))
                    .orElse(RunSummary.State.CANCELLED);
            if (state.hasEnded()) progress = progress.finished(run, state);
            else watch(stored.orElseThrow());
        }
        return progress;
    }

    /** A run does not change when it stops with its embedded program. */
    private void watch(RunStore.Stored run) {
        RunSummary summary = run.summary();
        CompletableFuture<Void> change = runs.journal().changed(Streams.RUN.of(summary.id()), run.version());
        watches.put(
                summary.id(),
                client.storage().isEmbedded()
                        ? CompletableFuture.anyOf(change, client.storage().whenEnded(summary.program()))
                        : change);
    }

    private Wake tryNext(StoredBackfill backfill, BackfillPlan plan, BackfillProgress progress) {
        try {
            return startNext(backfill, plan, progress);
        } catch (RegisteredWorkflows.Refusal
                | ActorException
                | ObjectLostException
                | ObjectStoreFullException obstacle) {
            BackfillProgress waiting = progress.withNote(Worker.describe(obstacle));
            if (!waiting.equals(backfill.progress())) store.update(backfill, waiting);
            return Wake.NEVER.orAt(client.now() + RETRY_MILLIS);
        }
    }

    private Wake startNext(StoredBackfill backfill, BackfillPlan plan, BackfillProgress from) {
        BackfillProgress progress = from;
        for (int i = 0; i < MOST_LEFT_OUT_AT_ONCE; i++) {
            BackfillItems.Item item = plan.items().after(progress.position()).orElse(null);
            if (item == null) break;
            EarlierRuns.Latest latest = EarlierRuns.latest(client, plan.workflow(), item.key());
            Optional<RunSummary.State> state = latest.run().map(run -> EarlierRuns.state(client, run));
            if (state.isPresent() && !state.get().hasEnded())
                return shareOrAwait(backfill, plan, progress, item, latest.run().orElseThrow());
            if (!plan.needsRun(state)) {
                Optional<RunSummary> recent = latest.run()
                        .map(RunStore.Stored::summary)
                        .filter(run -> run.changedMillis() > backfill.facts().startedMillis());
                if (recent.isEmpty()) {
                    progress = progress.leftOut(item);
                    continue;
                }
                if (doesSameWork(recent.get(), plan))
                    return storeOrWait(
                            backfill, progress.started(item, recent.get().id()));
            }
            return start(backfill, progress, item, run(plan, item, latest.nextKey(item.key())));
        }
        store.update(backfill, progress);
        return Wake.AT_ONCE;
    }

    private Wake shareOrAwait(
            StoredBackfill backfill,
            BackfillPlan plan,
            BackfillProgress progress,
            BackfillItems.Item item,
            RunStore.Stored underWay) {
        RunSummary run = underWay.summary();
        if (run.state() != RunSummary.State.CANCELLING && doesSameWork(run, plan))
            return storeOrWait(backfill, progress.started(item, run.id()));
        watch(underWay);
        return storeOrWait(
                backfill,
                progress.withNote("It waits for the end of run " + run.id()
                        + ", which has another input or version, or is being cancelled"));
    }

    /** Only a backfill that repeats successful runs asks for the newest code. */
    private boolean doesSameWork(RunSummary run, BackfillPlan plan) {
        var workflows = new RegisteredWorkflows(client);
        return workflows.hasInput(run.id(), plan.inputJson())
                && (plan.only() != Backfill.Only.ALL
                        || run.version()
                                .equals(workflows.require(plan.workflow()).number()));
    }

    private RegisteredWorkflows.CausedRun run(BackfillPlan plan, BackfillItems.Item item, String key) {
        Optional<StoredPartition.Span> period = period(plan.workflow(), item);
        var cause = new StoredCause(Cause.Kind.BACKFILL.name(), id, List.of(), Map.of("partition", item.partition()))
                .in(period.map(span -> ZoneId.of(span.zone())).or(plan.items()::zoneOfRuns));
        long scheduledMillis = period.map(StoredPartition.Span::startMillis)
                .orElseGet(() -> item.timeMillis().orElseGet(client::now));
        return new RegisteredWorkflows.CausedRun(plan.workflow(), key, plan.inputJson(), scheduledMillis, cause);
    }

    /** Present if the item names a partition by time of one of the workflow's assets. */
    private Optional<StoredPartition.Span> period(String workflow, BackfillItems.Item item) {
        if (item.partition().isEmpty()) return Optional.empty();
        return new RecipeStore(client.journal())
                .of(workflow).stream()
                        .flatMap(recipe -> recipe.partitions().stream())
                        .flatMap(set -> set instanceof Periods periods
                                ? periods.find(item.partition()).stream()
                                : Stream.empty())
                        .flatMap(partition -> partition.span().stream())
                        .findFirst();
    }

    private Wake start(
            StoredBackfill backfill,
            BackfillProgress progress,
            BackfillItems.Item item,
            RegisteredWorkflows.CausedRun run) {
        var _ = new RegisteredWorkflows(client)
                .tryStart(run, started -> backfill.write(new Transaction(), progress.started(item, started)));
        return Wake.AT_ONCE;
    }

    private BackfillProgress end(BackfillProgress progress, BackfillPlan plan) {
        if (progress.counts().failed() == 0) return progress.ended(BackfillStatus.State.SUCCEEDED, "");
        boolean isCutShort = plan.items().after(progress.position()).isPresent();
        return progress.ended(
                BackfillStatus.State.FAILED,
                (isCutShort ? "It has stopped, because its first runs have all failed. " : "") + "`mobula runs list "
                        + plan.workflow()
                        + " --state failed" + client.storage().project().asOption()
                        + "` lists the runs that are still failed. To repeat only those, start it again with --missing --failed");
    }
}
