package io.mobula.train;

import io.mobula.api.ActorBuilder;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.rule.Step;
import io.mobula.run.RunLease;
import io.mobula.run.RunRecorder;
import io.mobula.run.log.RunSummary;
import io.mobula.run.progress.PlainValues;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkTexts;
import io.mobula.train.checkpoint.CheckpointException;
import io.mobula.train.core.Failure;
import io.mobula.train.core.TrainEffect;
import io.mobula.train.core.TrainEvent;
import io.mobula.train.core.TrainMachine;
import io.mobula.train.core.TrainState;
import io.mobula.train.group.Drains;
import io.mobula.train.group.GroupRoom;
import io.mobula.train.group.ResizeWatch;
import io.mobula.train.group.TrainSettings;
import io.mobula.train.progress.TrainUpdate;
import io.mobula.train.saved.RunCheckpoints;
import io.mobula.train.saved.TrainJournal;
import io.mobula.train.view.ProgressDisplay;
import io.mobula.workflow.library.WorkFacts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one call of {@code fit}: it gives events to the {@link TrainMachine}, and lets the current {@link Attempt} carry
 * out the effects.
 *
 * <p>Thread safety: runs only on the thread that called {@code fit}.
 */
final class TrainRun<R extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(TrainRun.class);
    /** How often the machine gets a {@code Tick} while nothing else happens. */
    private static final Duration TICK = Duration.ofMillis(200);

    private final Mobula mobula;
    private final String name;
    private final TrainLoop<? extends R> loop;
    private final TrainSettings settings;
    private final RunCheckpoints checkpoints;
    private final Optional<ProgressDisplay> display;
    private final TrainMachine machine;
    private final Queue<TrainEvent> events = new ArrayDeque<>();
    /** The reports by step. A restart removes those after its checkpoint, because their steps run again. */
    private final NavigableMap<Long, Report> reports = new TreeMap<>();

    private @Nullable Attempt<R> attempt;
    /** Set while the loops of an elastic group run. */
    private @Nullable ResizeWatch resizeWatch;
    /** The exceptions of the ranks in the last attempt. */
    private SortedMap<Integer, Throwable> lastErrors = new TreeMap<>();

    /** Where the ranks were that did not reach a report, when the last attempt failed. */
    private String positionsOfRanks = "";

    private @Nullable Result<R> result;

    /** Null if the run is not saved. */
    private final @Nullable TrainJournal journal;

    /** Saves the files that the ranks have used. Empty if the run cannot be resumed. */
    private final Optional<Consumer<SeenFiles>> fingerprint;

    private final Optional<WorkTexts> watched;
    private final TrainRecording recording;
    private volatile boolean cancelled;

    private final Drains drains;
    /** Whether a node of this attempt was seen draining. It is no longer listed so when it has left. */
    private boolean wasDrained;

    /** The time of this attempt's commits: of the steps that were released, and of the current step. */
    private long earlierCommitNanos;

    private long commitNanos;

    TrainRun(
            Mobula mobula,
            String name,
            TrainLoop<? extends R> loop,
            TrainSettings settings,
            RunCheckpoints checkpoints,
            Optional<ProgressDisplay> display,
            @Nullable TrainJournal journal,
            Optional<Consumer<SeenFiles>> fingerprint) {
        this.journal = journal;
        this.fingerprint = fingerprint;
        this.watched = fingerprint.map(_ -> WorkFacts.textsToWatch(mobula, loop, TrainLoop.class));
        if (journal != null) reports.putAll(journal.earlier.reports());
        this.recording = new TrainRecording(name, settings, mode());
        this.mobula = mobula;
        this.drains = new Drains(mobula);
        this.name = name;
        this.loop = loop;
        this.settings = settings;
        this.checkpoints = checkpoints;
        this.display = display;
        this.machine = new TrainMachine(settings.plan());
    }

    private Trainer.Mode mode() {
        if (journal == null) return Trainer.Mode.PLAIN;
        return journal.lease.isDetached() ? Trainer.Mode.DETACHED : Trainer.Mode.RESUME;
    }

    /** If the run is saved, each report is on disk before the ranks continue. */
    Result<R> run() {
        Optional<RunLease> lease = Optional.ofNullable(journal).map(saved -> saved.lease);
        var recorder = RunRecorder.start(mobula, lease, recording, () -> cancelled = true);
        try {
            Result<R> trained = train();
            if (journal != null) journal.finished(trained);
            recorder.finish(RunSummary.State.SUCCEEDED, "");
            return trained;
        } catch (RuntimeException | Error e) {
            boolean stopped = cancelled
                    || e instanceof WaitInterruptedException
                    || Thread.currentThread().isInterrupted();
            recorder.finish(stopped ? RunSummary.State.CANCELLED : RunSummary.State.FAILED, e.toString());
            throw e;
        }
    }

    private Result<R> train() {
        try {
            TrainState state = perform(machine.begin(checkpoints.newest().step(), System.nanoTime()));
            while (result == null) {
                if (cancelled)
                    throw TrainException.cancelled(name, state.history().restarts());
                state = perform(machine.next(state, next(state), System.nanoTime()));
            }
            return result;
        } finally {
            dispose();
        }
    }

    private TrainEvent next(TrainState state) {
        if (events.isEmpty()) await(state);
        wasDrained |= attempt != null && drains.among(attempt.nodes()).isPresent();
        TrainEvent event = events.poll();
        if (wasDrained && event instanceof TrainEvent.WorkerFailed(int number, int rank, Failure failure))
            return new TrainEvent.WorkerFailed(number, rank, failure.duringDrain());
        return event == null ? new TrainEvent.Tick() : event;
    }

    private void await(TrainState state) {
        Attempt<R> current = attempt;
        if (current != null) {
            current.await(TICK);
            return;
        }
        long leftNanos = state instanceof TrainState.Pausing pause ? pause.untilNanos() - System.nanoTime() : 0;
        LockSupport.parkNanos(Math.min(leftNanos, TICK.toNanos()));
        if (Thread.currentThread().isInterrupted()) {
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "Training run " + name + " was interrupted between two attempts", null);
        }
    }

    private TrainState perform(Step<TrainState, TrainEffect> step) {
        for (TrainEffect effect : step.effects()) perform(effect, step.state());
        return step.state();
    }

    private void perform(TrainEffect effect, TrainState state) {
        switch (effect) {
            case TrainEffect.ReserveGroup(int number) -> {
                if (drains.among(movableLeader()).isPresent()) throw new DetachedTraining.LeaderDrained();
                wasDrained = false;
                positionsOfRanks = "";
                earlierCommitNanos = 0;
                commitNanos = 0;
                recording.add(new TrainUpdate.Reserving(System.currentTimeMillis()));
                attempt = new Attempt<>(mobula, name, number, settings, events::add);
                attempt.reserve();
            }
            case TrainEffect.StartWorkers _ -> current().startWorkers(workerOptions());
            case TrainEffect.RunLoops(int number, long fromStep) -> begin(number, fromStep);
            case TrainEffect.CommitCheckpoint(int number, long step) -> commit(number, step);
            case TrainEffect.ReleaseRanks(int _, long step) -> release(step);
            case TrainEffect.DismissRanks(int _, long step, String reason) -> dismiss(step, reason);
            case TrainEffect.Abort(int _, Failure failure) -> abort(failure);
            case TrainEffect.TellFailure(int number, Failure failure) -> tellFailure(number, failure);
            case TrainEffect.Dispose _ -> dispose();
            case TrainEffect.Finish _ -> finish(state.history().restarts());
            case TrainEffect.GiveUp(Failure failure) -> throw givenUp(failure, state.history());
        }
    }

    /** Only detached actors can make calls after the end of their program. Such ranks still end with their group. */
    private ActorBuilder workerOptions() {
        return mode() == Trainer.Mode.DETACHED ? mobula.actor().detached() : mobula.actor();
    }

    /** The node that leads a detached run, which moves if that node is drained. Empty for other runs. */
    private List<String> movableLeader() {
        return mode() == Trainer.Mode.DETACHED ? List.of(TaskContext.current().node()) : List.of();
    }

    /** Why the group should leave its nodes at this checkpoint. A fixed group stays unless it can continue elsewhere. */
    private Optional<String> reasonToMove() {
        boolean canMove = settings.size().isElastic()
                || (current().mayMove()
                        && new GroupRoom(mobula, name, settings).ceiling()
                                >= settings.size().fewest());
        if (!canMove) return Optional.empty();
        return drains.among(current().nodes())
                .or(() -> drains.among(movableLeader()))
                .map(node -> node + " is being drained");
    }

    private void begin(int number, long fromStep) {
        reports.tailMap(fromStep, false).clear();
        current().runLoops(checkpoints.newest(), loop, watched);
        var started = new Progress.Started(number, fromStep, current().nodes());
        if (journal != null) journal.started(started);
        recording.add(new TrainUpdate.Started(System.currentTimeMillis(), fromStep, started.nodes()));
        tell(started);
        if (settings.size().isElastic())
            resizeWatch = new ResizeWatch(new GroupRoom(mobula, name, settings), started.nodes());
    }

    private void commit(int number, long step) {
        long startNanos = System.nanoTime();
        SortedMap<Integer, byte[]> parts;
        try {
            parts = current().fetch();
            saveSeenFiles();
        } catch (MobulaException e) {
            events.add(new TrainEvent.CommitFailed(number, step, FailureClassifier.ofFetch(step, e)));
            return;
        }
        Report report = current().report(step);
        Optional<CheckpointException> refusal =
                checkpoints.commit(step, report.metrics(), current().rows(), parts);
        if (journal != null) journal.committed(report, checkpoints.newest());
        commitNanos = System.nanoTime() - startNanos;
        recording.add(new TrainUpdate.Committed(
                System.currentTimeMillis(),
                step,
                parts.values().stream().mapToLong(part -> part.length).sum(),
                commitNanos,
                refusal.map(cause -> PlainValues.message(String.valueOf(cause.getMessage())))
                        .orElse("")));
        reports.put(step, report);
        refusal.ifPresent(cause -> LOG.warn("{} Training continues without it", cause.getMessage()));
        tell(refusal.<Progress>map(cause -> new Progress.NotSaved(step, cause))
                .orElseGet(() -> new Progress.Committed(step)));
        if (resizeWatch != null) resizeWatch.allowGrowth();
        reasonToMove()
                .or(() -> Optional.ofNullable(resizeWatch).flatMap(ResizeWatch::reason))
                .ifPresent(reason -> events.add(new TrainEvent.ResizeWanted(number, reason)));
        events.add(new TrainEvent.Committed(number, step));
    }

    private void saveSeenFiles() {
        if (watched.isPresent()) current().takeSeen().forEach(fingerprint.orElseThrow());
    }

    private void release(long step) {
        Report report = complete(step);
        current().release(step);
        tell(new Progress.Reported(report));
    }

    private void dismiss(long step, String reason) {
        tell(new Progress.Reported(complete(step)));
        current().abort("a new group continues from step " + step + ", because " + reason);
        if (journal != null) journal.resizing(reason);
        recording.add(new TrainUpdate.Resizing(PlainValues.message(reason)));
        display.ifPresent(shown -> shown.resizing(reason));
    }

    /** Records a step that all ranks have reported. */
    private Report complete(long step) {
        Report report = current().report(step);
        reports.put(step, report);
        if (journal != null) journal.reported(report);
        recording.add(
                report,
                current()
                        .times()
                        .map(time -> time.withCommits(earlierCommitNanos))
                        .toList());
        earlierCommitNanos += commitNanos;
        commitNanos = 0;
        return report;
    }

    private void abort(Failure failure) {
        // If a rank was late in a collective call, the text of the failure already says where it was.
        boolean atReport = failure.kind() == Failure.Kind.LATE && failure.rank().isEmpty();
        positionsOfRanks = atReport ? ". " + current().hang().detail() : "";
        current().abort(failure.text());
    }

    private void tellFailure(int number, Failure failure) {
        String cause = failure.text() + positionsOfRanks;
        LOG.warn("Attempt {} of training run {} ended: {}", number, name, cause);
        var failed = new Progress.AttemptFailed(number, cause);
        if (journal != null) journal.attemptFailed(failed);
        Throwable thrown = attempt == null || failure.rank().isEmpty()
                ? null
                : attempt.causes().get(failure.rank().getAsInt());
        recording.add(new TrainUpdate.Failed(
                System.currentTimeMillis(),
                PlainValues.message(cause),
                thrown == null ? "" : PlainValues.stack(thrown)));
        tell(failed);
    }

    private void finish(int restarts) {
        List<R> values = current().values();
        try {
            saveSeenFiles();
        } catch (ActorException lost) {
            LOG.warn(
                    "Training run {} has not saved the list of the files that it has used since its last checkpoint",
                    name,
                    lost);
        }
        result = new Result<>(
                values,
                new ArrayList<>(reports.values()),
                restarts,
                checkpoints.bestInFolder(),
                checkpoints.newestInFolder());
        tell(new Progress.Finished(restarts));
    }

    private TrainException givenUp(Failure failure, TrainState.History history) {
        String cause = failure.text() + positionsOfRanks;
        Throwable thrown =
                failure.rank().isEmpty() ? null : lastErrors.get(failure.rank().getAsInt());
        int losses = history.ends().losses();
        String allowed = history.ends().retries() + " of " + settings.retry().times() + " restarts"
                + (losses == 0 ? "" : ", and " + losses + " more for lost workers since its last checkpoint");
        return new TrainException(
                "Training run " + name + " failed after " + allowed + ": " + cause + (cause.endsWith(".") ? " " : ". ")
                        + FailureClassifier.advice(failure, thrown) + ".",
                new TreeMap<>(Map.of("run", name, "step", checkpoints.newest().step())),
                history.restarts(),
                thrown);
    }

    private void tell(Progress progress) {
        tell(name, settings, display, progress);
    }

    /** Gives an event to the display and to the user's listener. */
    static void tell(String name, TrainSettings settings, Optional<ProgressDisplay> display, Progress progress) {
        display.ifPresent(shown -> shown.heard(progress));
        try {
            settings.listener().accept(progress);
        } catch (RuntimeException e) {
            LOG.warn("The listener of training run {} failed on {}", name, progress, e);
        }
    }

    private Attempt<R> current() {
        Attempt<R> now = attempt;
        if (now == null) throw new IllegalStateException("Training run " + name + " has no attempt at present");
        return now;
    }

    private void dispose() {
        Attempt<R> over = attempt;
        if (over == null) return;
        attempt = null;
        if (resizeWatch != null) resizeWatch.close();
        resizeWatch = null;
        lastErrors = over.causes();
        over.dispose();
    }
}
