package io.mobula.run.refresh;

import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.refresh.RefreshProgress.Outcome;
import io.mobula.run.refresh.RefreshProgress.Running;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Starts the runs of one refresh, and records their ends.
 *
 * <p>A run starts in one transaction with the refresh's progress and with a claim on its job. That transaction also expects
 * the versions that made the job due. So no crash and no second refresh makes a partition twice. The plan lives only in
 * memory: a new worker makes its own, and takes out the jobs that have ended.
 */
public final class RefreshWorker implements Worker {
    public static final Duty DUTY = new Duty(RefreshStore.KIND, RefreshWorker::new);

    private static final int MAX_ENDS_PER_COMMIT = 200;
    private static final long RETRY_MILLIS = 5_000;

    private record Planned(RefreshRequest request, RefreshPlan plan, JobQueue queue) {}

    private final RunClient client;
    private final String id;
    private final RecordJournal journal;
    private final RefreshStore store;
    private final RunStore runs;
    /** For each run under way: completes when the run may have changed since it was read. */
    private final Map<String, CompletableFuture<Void>> watches = new HashMap<>();

    private @Nullable Planned planned;
    private long nextRecord = RefreshStore.FIRST_END;

    RefreshWorker(RunClient client, String id) {
        this.client = client;
        this.id = id;
        this.journal = client.journal().monotonic();
        this.store = new RefreshStore(journal);
        this.runs = new RunStore(journal);
    }

    @Override
    public Wake work() {
        Optional<RefreshStore.Stored> found = store.find(id).filter(refresh -> !refresh.hasEnded());
        if (found.isEmpty()) return Wake.NEVER;
        RefreshStore.Stored refresh = found.get();
        if (planned == null) {
            RefreshRequest request = store.request(id);
            try {
                var plan = new RefreshPlan(client.journal(), request, client.now());
                planned = new Planned(request, plan, plan.queue());
            } catch (IllegalArgumentException impossible) {
                store.update(id, progress -> progress.failed(String.valueOf(impossible.getMessage())));
                return Wake.AT_ONCE;
            }
        }
        JobQueue queue = planned.queue;
        nextRecord = journal.read(
                RefreshStore.stream(id),
                nextRecord,
                RefreshStore.JobEnd.class,
                end -> queue.end(end.job(), end.outcome().isFresh()));
        return new Turn(refresh, planned).take();
    }

    /** Builds and commits one transaction. The queue learns of the ends in it only by reading them again. */
    private final class Turn {
        private final RefreshStore.Stored refresh;
        private RefreshProgress progress;
        private final Planned planned;
        private final JobQueue queue;
        private final Transaction change = new Transaction();
        /** The jobs that were under way at the beginning of the turn. */
        private final List<Running> before;

        private boolean isChanged;

        Turn(RefreshStore.Stored refresh, Planned planned) {
            this.refresh = refresh;
            this.progress = refresh.progress();
            this.planned = planned;
            this.queue = planned.queue;
            this.before = progress.running();
        }

        Wake take() {
            long unplanned = before.stream()
                    .filter(one -> queue.find(one.job()).isEmpty())
                    .count();
            progress = progress.withTotal(progress.counts().done() + queue.remaining() + (int) unplanned);
            watches.values().removeIf(CompletableFuture::isDone);
            for (Running one : before) if (!watches.containsKey(one.run())) look(one);
            int ends = 0;
            for (RefreshJob job : queue.ready()) {
                if (progress.running().size() >= planned.request.concurrency() || ends == MAX_ENDS_PER_COMMIT) break;
                if (before.stream().anyMatch(one -> one.job().equals(job.id()))) continue;
                if (needsRun(job)) return start(job);
                ends++;
            }
            if (progress.counts().done() == progress.total()
                    && progress.running().isEmpty()) progress = progress.completed();
            else if (!isChanged)
                return Wake.NEVER
                        .orOn(CompletableFuture.anyOf(watches.values().toArray(CompletableFuture<?>[]::new)))
                        .orAt(client.now() + RETRY_MILLIS);
            journal.commit(refresh.write(change, progress));
            return Wake.AT_ONCE;
        }

        /** Watches a run, or notes its end. A job without an end is ready again. */
        private void look(Running one) {
            Optional<RunStore.Stored> run = runs.find(one.run()).filter(known -> !client.isOrphaned(known.summary()));
            if (run.isPresent() && !run.get().summary().state().hasEnded()) {
                watches.put(
                        one.run(),
                        journal.changed(Streams.RUN.of(one.run()), run.get().version()));
                return;
            }
            progress = progress.without(one);
            isChanged = true;
            Header<RunId> claim = store.claim(one.job());
            if (claim.value().equals(Optional.of(new RunId(one.run())))) claim.delete(change);
            if (run.isEmpty()) return;
            RunSummary summary = run.get().summary();
            Optional<RefreshJob> job = queue.find(one.job());
            String name = job.map(RefreshJob::toString).orElse(AssetAddress.describe(one.job()));
            if (summary.state() != RunSummary.State.SUCCEEDED) {
                String how =
                        summary.state() == RunSummary.State.FAILED ? "has failed: " + summary.note() : "was cancelled";
                end(one.job(), Outcome.FAILED, name + ": run " + one.run() + " " + how);
            } else if (one.isOwn()
                    && job.filter(due -> hasMadeNothing(due, one.run())).isPresent())
                end(one.job(), Outcome.FAILED, name + ": run " + one.run() + " has skipped its step");
            // The run of another refresh may have read older inputs, so that job is checked again.
            else if (one.isOwn()) end(one.job(), Outcome.MADE, "");
        }

        private boolean hasMadeNothing(RefreshJob job, String run) {
            var reader = new AssetReader(journal, client.now());
            return job.addresses().stream()
                            .flatMap(address -> reader.current(address).flatMap(StoredVersion::producer).stream())
                            .noneMatch(step -> step.run().equals(run))
                    && job.isDue(reader);
        }

        /** Otherwise the job has ended, or waits for the run of another refresh. */
        private boolean needsRun(RefreshJob job) {
            Optional<String> obstacle = queue.obstacle(job);
            if (obstacle.isPresent()) {
                end(job.id(), Outcome.LEFT_OUT, job + ": " + obstacle.get());
                return false;
            }
            Header<RunId> claim = store.claim(job.id());
            Optional<RunSummary> other = claim.value()
                    .flatMap(run -> runs.find(run.id()))
                    .map(RunStore.Stored::summary)
                    .filter(run -> !run.state().hasEnded() && !client.isOrphaned(run));
            if (other.isPresent()) {
                progress = progress.with(new Running(job.id(), other.get().id(), false));
                isChanged = true;
                return false;
            }
            var read = claim.expect(new Transaction());
            job.addresses().stream()
                    .map(AssetAddress::stream)
                    .forEach(stream -> read.expect(stream, journal.version(stream)));
            if (!job.isDue(new AssetReader(client.journal(), client.now()))) {
                end(job.id(), Outcome.UNCHANGED, "");
                return false;
            }
            read.parts().forEach(change::add);
            return true;
        }

        private void end(String job, Outcome outcome, String problem) {
            progress = progress.after(outcome, problem);
            RecordJournal.append(change, RefreshStore.stream(id), new RefreshStore.JobEnd(job, outcome));
            isChanged = true;
        }

        private Wake start(RefreshJob job) {
            String note = progress.note();
            try {
                var _ = new RegisteredWorkflows(client).tryStart(run(job), run -> {
                    RecordJournal.setHeader(change, Streams.REFRESH_CLAIM.of(job.id()), new RunId(run));
                    return refresh.write(change, progress.withNote("").with(new Running(job.id(), run, true)));
                });
                return Wake.AT_ONCE;
            } catch (RegisteredWorkflows.Refusal | ActorException | ObjectLostException obstacle) {
                progress = progress.withNote(String.valueOf(obstacle.getMessage()));
                if (isChanged || !progress.note().equals(note)) journal.commit(refresh.write(change, progress));
                return Wake.NEVER.orAt(client.now() + RETRY_MILLIS);
            }
        }

        private RegisteredWorkflows.CausedRun run(RefreshJob job) {
            var details = new HashMap<>(
                    Map.of(StoredPartition.ASSET_DETAIL, job.assets().iterator().next()));
            job.partition().ifPresent(own -> details.put(StoredPartition.DETAIL, own.key()));
            Optional<StoredPartition.Span> span = job.partition().flatMap(StoredPartition::span);
            StoredCause cause = new StoredCause("BACKFILL", id, List.of(), details)
                    .in(span.map(period -> ZoneId.of(period.zone())));
            return new RegisteredWorkflows.CausedRun(
                    job.workflow(),
                    "",
                    planned.plan.inputJson(job.workflow()),
                    span.map(StoredPartition.Span::startMillis).orElseGet(client::now),
                    StoredSlice.only(List.copyOf(job.assets())).addTo(cause));
        }
    }
}
