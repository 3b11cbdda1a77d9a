package io.mobula.controlapi.runs;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.run.LostRuns;
import io.mobula.run.RunClient;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredFileSteps;
import io.mobula.run.log.Streams;
import io.mobula.run.view.RunView;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Reads the runs of one session, and holds their indexes. Thread safety: any thread. */
final class RunReader {
    /** The step indexes of the runs that were read least lately are dropped above these limits. */
    private static final int MOST_INDEXED_RUNS = 1_000;

    private static final int MOST_INDEXED_STEPS = 250_000;

    /** More than the workflows that have metrics, each of which needs one duration. */
    private static final int MAX_KNOWN_DURATIONS = 4_000;

    /** More than the runs of one page of a list or a grid. */
    private static final int MAX_KNOWN_FILES = 200;

    /** A search for the latest output of a step goes back this far. */
    static final int MAX_OUTPUT_RECORDS = 8;

    /** The shortest wait for a change, so that changes which concern no follower cost few reads. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long NO_JOURNAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Mobula session;
    private final Workflows workflows;
    private final RunClient client;
    private final RunStore store;
    private final RunIndex index;
    private final EndIndex ends;
    private final RunCauses causes;
    private final RunErrors errors;
    private final RunGrid grid = new RunGrid();
    private final RecentValues<RunSummary, Long> durations = new RecentValues<>(MAX_KNOWN_DURATIONS);
    /** Other code for a run changes its summary. */
    private final RecentValues<RunSummary, Map<String, FileStep>> fileSteps = new RecentValues<>(MAX_KNOWN_FILES);
    /** Guarded by itself. */
    private final LinkedHashMap<String, RunSteps> steps = new LinkedHashMap<>(16, 0.75f, true);

    private final ProgressVersions progressVersions = new ProgressVersions();
    private volatile boolean watchesLostRuns;

    RunReader(Mobula session, long countsFromMillis) {
        this.session = session;
        this.workflows = Workflows.on(session);
        this.client = RunClient.of(session);
        this.store = new RunStore(client.journal().monotonic());
        this.index = new RunIndex(client.journal(), RunIndex.MOST_RUNS);
        this.ends = new EndIndex(
                client.journal(), countsFromMillis, run -> StoredSlice.isChosenFor(run.id(), client.storage()));
        this.causes = new RunCauses(store, client.storage());
        this.errors = new RunErrors(store);
    }

    /** Begins to end lost runs, once there is a journal. */
    void watchLostRuns() {
        if (watchesLostRuns || isWithoutJournal(new RunFeed(store.journal()).present())) return;
        LostRuns.watch(client.storage());
        watchesLostRuns = true;
    }

    /** A cluster has no journal before its first write. A watch would create one, which a viewer must not (JRN-7). */
    private boolean isWithoutJournal(long cursor) {
        return cursor == Journal.ABSENT && !client.storage().isEmbedded();
    }

    /**
     * Blocks until a transaction after the cursor has changed one of the folders, or one of the programs has ended. It
     * may return earlier.
     */
    void awaitChange(long cursor, List<Streams> folders, Collection<String> programs, long limitNanos)
            throws InterruptedException, ExecutionException {
        if (isWithoutJournal(cursor)) {
            TimeUnit.NANOSECONDS.sleep(Math.min(limitNanos, NO_JOURNAL_NANOS));
            return;
        }
        var events = new ArrayList<CompletableFuture<Void>>();
        events.add(new CompletableFuture<Void>().completeOnTimeout(null, limitNanos, TimeUnit.NANOSECONDS));
        for (Streams folder : folders) events.add(store.journal().changedIn(folder.of(), cursor));
        for (String program : programs) events.add(client.storage().whenEnded(program));
        TimeUnit.NANOSECONDS.sleep(Math.min(limitNanos, BATCH_NANOS));
        CompletableFuture.anyOf(events.toArray(CompletableFuture<?>[]::new)).get();
    }

    boolean isOf(Mobula other) {
        return session.equals(other);
    }

    RunClient client() {
        return client;
    }

    /** A store with cheap reads. They are current after {@link #run} or {@link #all} in the same request. */
    RunStore store() {
        return store;
    }

    List<RunIndex.Row> all() {
        return index.current();
    }

    Map<String, WorkflowEnds> endsByWorkflow() {
        return ends.current();
    }

    /** The duration of an ended run, without the time until its retries. */
    long durationMillis(RunSummary run) {
        return durations.get(run, () -> run.changedMillis() - run.identity().startedMillis() - idleMillis(run));
    }

    /** Reads the steps only of a run that was retried. */
    private long idleMillis(RunSummary run) {
        return store.commands(run.id()).restarts().isEmpty()
                ? 0
                : grid.cells(this, RunView.of(run, client), StepForm.RECORDED).idleMillis();
    }

    /** The number of runs that were deleted without an entry in the feed, as far as {@link #all} has noticed. */
    long unreportedDeletions() {
        return index.unreportedDeletions();
    }

    RunCauses causes() {
        return causes;
    }

    RunErrors errors() {
        return errors;
    }

    Approvals approvals() {
        return new Approvals(client.storage());
    }

    RunGrid grid() {
        return grid;
    }

    ProgressVersions progressVersions() {
        return progressVersions;
    }

    RunView run(String id) {
        return RunView.of(client.store().find(id).orElseThrow(() -> unknown(id)).summary(), client);
    }

    Run<?> handle(String id) {
        return workflows.find(id).orElseThrow(() -> unknown(id));
    }

    StepSnapshot steps(String id) {
        return steps(run(id));
    }

    StepSnapshot steps(RunView run, StepForm form) {
        return inForm(steps(run), form);
    }

    StepSnapshot inForm(StepSnapshot recorded, StepForm form) {
        return form == StepForm.FOLDED
                ? new StepFolding(recorded, fileSteps(recorded.summary()), client.storage()).fold()
                : recorded;
    }

    /** The steps that the run's workflow file describes, by their names. */
    Map<String, FileStep> fileSteps(RunSummary run) {
        return fileSteps.get(run, () -> readFileSteps(run.id()));
    }

    private Map<String, FileStep> readFileSteps(String id) {
        return client.store()
                .commands(id)
                .findDefinition()
                .map(code -> StoredFileSteps.of(code, client.storage()))
                .orElse(Map.of());
    }

    StepSnapshot steps(RunView run) {
        RunSteps indexed;
        synchronized (steps) {
            indexed = steps.computeIfAbsent(run.summary().id(), id -> new RunSteps(store, id, RunSteps.MOST_STEPS));
        }
        int before = indexed.size();
        StepSnapshot snapshot = indexed.current(run);
        if (before == 0 || indexed.size() > before) trim();
        return snapshot;
    }

    private void trim() {
        synchronized (steps) {
            int total = steps.values().stream().mapToInt(RunSteps::size).sum();
            while (steps.size() > 1 && (total > MOST_INDEXED_STEPS || steps.size() > MOST_INDEXED_RUNS))
                total -= steps.pollFirstEntry().getValue().size();
        }
    }

    boolean isIndexed(String id) {
        synchronized (steps) {
            return steps.containsKey(id);
        }
    }

    /** Reads the event that has ended an attempt. Empty if the log was replaced meanwhile. */
    Optional<RunEvent> end(String id, IndexedStep.Attempt attempt) {
        return events(id, attempt.endRecord()).reversed().stream()
                .filter(event -> event.path().equals(attempt.began().path()))
                .filter(event -> switch (event) {
                    case RunEvent.Succeeded end -> !attempt.failed() && end.atMillis() == attempt.endedMillis();
                    case RunEvent.Failed end -> attempt.failed() && end.atMillis() == attempt.endedMillis();
                    default -> false;
                })
                .findFirst();
    }

    /** Reads the last line that a step has printed, if that was in one of its latest records. */
    Optional<String> lastOutput(String id, IndexedStep step) {
        int last = step.records().last();
        for (int record = last; record >= Math.max(step.records().first(), last - MAX_OUTPUT_RECORDS); record--)
            for (RunEvent event : events(id, record).reversed())
                if (event instanceof RunEvent.Printed printed
                        && printed.path().equals(step.path())
                        && !printed.text().isBlank())
                    return Optional.of(printed.text().strip().lines().toList().getLast());
        return Optional.empty();
    }

    List<RunEvent> events(String id, int record) {
        return store.journal()
                .record(Streams.EVENTS.of(id), record, EventBatch.class)
                .map(EventBatch::events)
                .orElse(List.of());
    }

    static ApiException unknown(String id) {
        return new ApiException(
                404,
                WorkflowException.Code.RUN_UNKNOWN.name(),
                "There is no run '" + PrintableText.of(id)
                        + "'. It may have been deleted; /api/v1/runs lists those that exist.");
    }

    static ApiException unknownStep(String id, String path) {
        return new ApiException(
                404,
                WorkflowException.Code.STEP_UNKNOWN.name(),
                "Run " + id + " has no step '" + PrintableText.of(path)
                        + "'. Give a whole path, such as fit[2]/train.");
    }
}
