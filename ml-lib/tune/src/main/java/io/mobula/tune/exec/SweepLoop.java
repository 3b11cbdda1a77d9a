package io.mobula.tune.exec;

import io.mobula.api.spi.rule.Step;
import io.mobula.train.group.Drains;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.SweepEvent;
import io.mobula.tune.core.Effect;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Event;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.SweepCore;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.rank.ObjectiveCheck;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Checkpoint;
import io.mobula.tune.state.Report;
import io.mobula.tune.state.SweepJournal;
import io.mobula.tune.state.TrialRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code of a sweep's thread. It turns messages of trials into events, passes them to {@link SweepCore}, and carries out the orders that follow.
 *
 * <p>Thread safety: {@link #stop}, {@link #setPaused}, {@link #request} and {@link #execute} from any thread, everything else only on the thread of the sweep.
 */
final class SweepLoop<C, M> implements TrialRunner.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(SweepLoop.class);

    /** How often the loop checks time limits and the size of the cluster when nothing happens. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private final SweepSetup<C, M> setup;

    private final TrialRecords<C, M> records;
    private final SearchDriver<C, M> search;
    private final TrialRunner<C> runner;
    private final RequestHandler<C, M> requests;

    private final ObjectiveCheck<M> objectives;
    private final TaskNodes nodes;
    private final UnreadCheckpoints unread;
    private final AlikeFailures alike;
    private final List<Consumer<? super SweepEvent<C, M>>> listeners;
    /** Null if the sweep is not saved. */
    private final @Nullable SweepJournal<C, M> journal;

    /** The work that other threads pass to this one. It grows only with the number of tasks. */
    private final BlockingQueue<Runnable> inputs = new LinkedBlockingQueue<>();

    /** The running tasks. One that was told to end has the time at which it is cancelled. */
    private final Map<TaskId, OptionalLong> running = new LinkedHashMap<>();
    /** The tasks whose report has no reply yet, with the iteration of that report. */
    private final Map<TaskId, TrialCall> openReports = new HashMap<>();

    private final Map<Integer, Throwable> lastErrors = new HashMap<>();
    private final Map<Integer, Throwable> causes = new TreeMap<>();
    private Optional<String> whyGivenUp = Optional.empty();
    private long lastCheckNanos;
    private long pausedAtNanos;

    /** The thread of the sweep, while it runs. */
    private volatile @Nullable Thread thread;

    SweepLoop(
            SweepSetup<C, M> setup,
            TrialRecords<C, M> records,
            SearchDriver<C, M> search,
            @Nullable SweepJournal<C, M> journal,
            TrialRunner.Factory<C> runner) {
        this.setup = setup;
        this.unread = new UnreadCheckpoints(setup.name());
        this.journal = journal;

        this.records = records;
        this.search = search;
        this.alike = new AlikeFailures(setup.options(), search);
        this.nodes = new TaskNodes(new Drains(setup.mobula()));
        this.runner = setup.options().isAsked ? new OutsideTrials<>(this) : runner.create(this);
        this.requests = new RequestHandler<>(setup, records, search, journal, this);

        this.objectives =
                new ObjectiveCheck<>(setup.name(), setup.options().ranking().objectives());
        this.listeners = setup.options().listeners;
    }

    void stop() {
        execute(() -> apply(new Event.StopRequested(System.nanoTime())));
    }

    void setPaused(boolean isPaused) {
        execute(() -> {
            if (isPaused == records.state().isPaused()) return;
            long nowNanos = System.nanoTime();
            apply(
                    isPaused
                            ? new Event.Paused(nowNanos)
                            : new Event.Continued(setup.concurrency(), nowNanos - pausedAtNanos, nowNanos));
            pausedAtNanos = nowNanos;
        });
    }

    /** The answer never comes if the sweep ends first. */
    CompletableFuture<SweepAnswer> request(SweepRequest request) {
        if (Thread.currentThread().equals(thread))
            throw new IllegalStateException("A listener of sweep " + setup.name()
                    + " would wait for its own thread. Make the call on another one");
        var saved = new CompletableFuture<SweepAnswer>();
        execute(() -> {
            SweepAnswer answer = requests.handle(request);
            if (journal != null) journal.flush();
            saved.complete(answer);
        });
        return saved;
    }

    /** The exceptions that ended trials, by the number of the trial. Complete when {@link #run} has returned. */
    Map<Integer, Throwable> causes() {
        return causes;
    }

    /** Says why the sweep has given up, as the rest of a sentence about it. Valid when {@link #run} has returned. */
    Optional<String> whyGivenUp() {
        return whyGivenUp;
    }

    /** Runs the sweep. Returns when all trials and their tasks have ended. */
    void run() throws InterruptedException {
        try {
            lastCheckNanos = System.nanoTime();
            thread = Thread.currentThread();
            runner.open();
            if (journal != null) journal.requests().watch(() -> thread != null, () -> execute(requests::handleSlots));
            records.firstReports(objectives::check);
            if (search.hasMetGoal()) apply(new Event.GoalMet(System.nanoTime()));
            apply(new Event.Opened(System.nanoTime()));
            addTrials();
            exchangeMessages();
            while (records.state().finished().isEmpty() || !running.isEmpty()) {
                handleInputs();
                tick();
                addTrials();
                exchangeMessages();
            }
            if (journal != null && search.hasReachedLimit()) journal.recordReachedLimit();
        } finally {
            thread = null;
            search.close();
            runner.close();
        }
    }

    // ---- inputs

    private void handleInputs() throws InterruptedException {
        Runnable first = inputs.poll(untilNextWakeNanos(), TimeUnit.NANOSECONDS);
        if (first == null) return;
        first.run();
        List<Runnable> more = new ArrayList<>();
        inputs.drainTo(more);
        more.forEach(Runnable::run);
    }

    @Override
    public void execute(Runnable input) {
        inputs.add(input);
    }

    @Override
    public boolean takesPlace(int trial) {
        return records.state().trials().get(trial).phase().takesPlace();
    }

    @Override
    public boolean adopt(TaskId task, boolean isEnding) {
        int trial = task.trial();
        Optional<SweepState> next = Objects.requireNonNull(journal)
                .phaseWith(trial, task.run(), isEnding, System.nanoTime())
                .flatMap(phase -> records.state().withTask(trial, phase));
        next.ifPresent(records::state);
        if (next.isPresent()) running.put(task, OptionalLong.empty());
        return next.isPresent();
    }

    @Override
    public void dependsOn(TaskId task, String node) {
        nodes.add(task, node);
    }

    @Override
    public void began(TaskId task, String node) {
        if (running.containsKey(task)) nodes.add(task, node);
        records.setNode(task.trial(), task.run(), node);
        apply(new Event.TrialBegan(task.trial(), task.run(), System.nanoTime()));
    }

    @Override
    public void requested(TaskId task, TrialCall call, SweepRequest.Action action) {
        boolean hasEnded = action instanceof SweepRequest.KeepFiles;
        if (hasEnded) running.replace(task, OptionalLong.empty());
        if (requests.saveFiles(task, call, action)) {
            runner.reply(task, call, hasEnded ? Optional.of("its code has ended") : Optional.empty());
            return;
        }
        if (!isCurrent(task)) {
            runner.reply(task, call, Optional.of("the sweep has ended this attempt"));
            return;
        }
        // A request that ends the trial gets its reply like a report.
        openReports.put(task, call);
        SweepAnswer answer = requests.act(task.trial(), action);
        if (openReports.remove(task) != null) runner.answer(task, call, answer);
    }

    private boolean isCurrent(TaskId task) {
        return records.state().trials().get(task.trial()).run() == task.run() && takesPlace(task.trial());
    }

    @Override
    public void reported(TaskId task, String node, Report sent) {
        long nowNanos = System.nanoTime();
        int trial = task.trial();
        records.setNode(trial, task.run(), node);
        if (running.containsKey(task)) nodes.add(task, node);
        openReports.put(task, TrialCall.report(sent.iteration()));
        TrialState state = records.state().trials().get(trial);
        boolean current = isCurrent(task);
        // The result must count even if an earlier attempt has made more reports than this one.
        Report report = current && sent.isLast()
                ? sent.withIteration(state.scores().size() + 1)
                : unread.withoutOldCheckpoint(trial, state, sent);
        int iteration = report.iteration();
        if (journal == null
                && report.checkpoint()
                        .filter(saved -> saved.value() instanceof SavedFolder)
                        .isPresent())
            throw new IllegalStateException("Sweep " + setup.name()
                    + " is not saved, so it cannot keep a folder as a checkpoint. Add resume()");
        boolean checkpoint = current && report.checkpoint().isPresent();
        if (journal != null && checkpoint)
            journal.addCheckpoint(trial, report.checkpoint().get());
        boolean first = current && records.add(trial, report);
        if (state.run() == task.run() && state.phase() instanceof Phase.Ended) addLateCheckpoint(trial, report, state);
        if (first && iteration == 1) objectives.check(records.id(trial), metrics(report));
        if (first) notifyListeners(new SweepEvent.Reported<>(records.id(trial), iteration, metrics(report)));
        var event = new Event.TrialReported(
                trial, task.run(), iteration, report.score(), checkpoint, report.isLast(), nowNanos);
        boolean moves = checkpoint && report.mayMove() && nodes.isDraining(task) && setup.fitsStayingNodes();
        apply(moves ? new Event.TrialMoving(event) : event);
    }

    /** Stores the checkpoint that a stopped trial has added to its last report. */
    private void addLateCheckpoint(int trial, Report report, TrialState state) {
        if (report.checkpoint().isEmpty()
                || report.iteration() != state.scores().size()) return;
        if (journal != null) journal.addCheckpoint(trial, report.checkpoint().get());
        records.add(trial, report);
        dropCheckpoints();
    }

    private void dropCheckpoints() {
        List<Integer> dropped = records.dropCheckpoints();
        if (journal != null) journal.dropCheckpoints(dropped);
    }

    @SuppressWarnings("unchecked") // the compiler has checked the type of the trainable's metrics
    private M metrics(Report report) {
        return (M) report.metrics();
    }

    @Override
    public void ended(TaskId run, Optional<TaskFailure> failed) {
        long nowNanos = System.nanoTime();
        boolean wasDrained = nodes.remove(run);
        running.remove(run);
        openReports.remove(run);
        if (failed.isEmpty()) {
            apply(new Event.TrialEnded(run.trial(), run.run(), nowNanos));
            return;
        }
        TaskFailure failure = failed.get();
        TrialState before = records.state().trials().get(run.trial());
        boolean current = before.run() == run.run() && before.phase().hasTask();
        if (journal != null && current && (failure.stopsSavedSweep() || setup.lacksRoomForGroup()))
            throw setup.lost(failure.text(), failure.error());
        int attempt = before.attempt();
        lastErrors.put(run.trial(), failure.error());
        Event.Failure kind =
                wasDrained && failure.kind() == Event.Failure.LOST ? Event.Failure.DRAINED : failure.kind();
        if (current && unread.add(run.trial(), records.id(run.trial()), failure))
            kind = Event.Failure.CHECKPOINT_UNREAD;
        apply(new Event.TrialFailed(run.trial(), run.run(), kind, failure.text(), nowNanos));
        TrialState after = records.state().trials().get(run.trial());
        if (after.attempt() > attempt && !(after.phase() instanceof Phase.Ended))
            notifyListeners(new SweepEvent.Retrying<>(records.id(run.trial()), attempt, failure.text()));
        lastErrors.remove(run.trial());
        alike.reasonToGiveUp(records.state()).ifPresent(this::giveUp);
    }

    private void giveUp(int failed) {
        String why = Failures.givenUp(failed, records.result(0));
        whyGivenUp = Optional.of(why);
        if (journal != null) journal.addGivenUp(why);
        apply(new Event.GaveUp(System.nanoTime()));
    }

    // ---- time

    private long untilNextWakeNanos() {
        if (search.needsTrial()) return 0;
        long nowNanos = System.nanoTime();
        long waitNanos = CHECK_INTERVAL.toNanos();
        OptionalLong wake = records.state().nextWakeNanos();
        if (wake.isPresent()) waitNanos = Math.min(waitNanos, wake.getAsLong() - nowNanos);
        return Math.max(0, waitNanos);
    }

    private void tick() {
        long nowNanos = System.nanoTime();
        SweepState state = records.state();
        OptionalLong wake = state.nextWakeNanos();
        if (wake.isPresent() && wake.getAsLong() <= nowNanos) apply(new Event.Ticked(nowNanos));
        if (nowNanos - lastCheckNanos < CHECK_INTERVAL.toNanos()) return;
        lastCheckNanos = nowNanos;
        nodes.noticeDrains();
        int room = setup.concurrency();
        if (room != state.concurrency()) apply(new Event.Resized(room, nowNanos));
        running.forEach((task, cancelAtNanos) -> {
            if (cancelAtNanos.isPresent() && cancelAtNanos.getAsLong() <= nowNanos) runner.cancel(task);
        });
    }

    // ---- decisions of SweepCore, and their execution

    /** Returns after {@link #CHECK_INTERVAL} at the latest, so that a slow search with many free places does not keep reports waiting. */
    private void addTrials() {
        long startNanos = System.nanoTime();
        do {
            Optional<Event> event = search.next();
            if (event.isEmpty()) return;
            apply(event.get());
        } while (System.nanoTime() - startNanos < CHECK_INTERVAL.toNanos());
    }

    void apply(Event event) {
        Step<SweepState, Effect> step = SweepCore.next(records.state(), event);
        records.state(step.state());
        step.effects().forEach(this::perform);
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.StartTrial start -> start(start);
            case Effect.ContinueTrial(int trial, int run) -> answer(new TaskId(trial, run), Optional.empty());
            case Effect.PauseTrial(int trial, int run) -> {
                end(new TaskId(trial, run), "it continues later");
                notifyListeners(new SweepEvent.Paused<>(records.id(trial)));
            }
            case Effect.StopTrial(int trial, int run, String reason) -> end(new TaskId(trial, run), reason);
            case Effect.CopyTrial copy -> copy(copy);
            case Effect.Conclude(int trial, Ending ending, var _) -> {
                if (ending == Ending.COMPLETED) search.warnOfUnusedValues(trial);
                Optional<Throwable> error = Optional.ofNullable(lastErrors.get(trial));
                error.ifPresent(cause -> causes.put(trial, cause));
                if (ending == Ending.FAILED) error.ifPresent(cause -> alike.add(trial, TaskFailure.thrown(cause)));
                records.concluded(trial, error.map(TaskFailure::thrown));
                notifyListeners(new SweepEvent.Ended<>(records.id(trial), records.result(trial)));
                dropCheckpoints();
            }
            case Effect.Finish(Effect.Reason reason) -> LOG.debug("Sweep {} has ended: {}", setup.name(), reason);
        }
    }

    private void copy(Effect.CopyTrial copy) {
        int iteration = records.state().trials().get(copy.trial()).checkpoint();
        Checkpoint checkpoint = records.checkpoint(copy.donor(), iteration).orElseThrow();
        if (journal != null) {
            journal.addCheckpoint(copy.trial(), checkpoint);
            journal.addConfig(copy.trial());
        }
        records.replace(copy.trial(), checkpoint, copy.point());
        unread.remove(copy.trial());
    }

    private void start(Effect.StartTrial start) {
        int trial = start.trial();
        TaskId run = new TaskId(trial, start.run());
        int iteration = unread.fromIteration(start);
        Optional<Checkpoint> from = records.checkpoint(trial, iteration);
        runner.start(
                run,
                records.id(trial),
                records.repeat(trial),
                start.attempt(),
                from,
                search.proposals().atStart(records.config(trial)));
        running.put(run, OptionalLong.empty());
        notifyListeners(new SweepEvent.Started<>(records.id(trial), records.config(trial), start.attempt(), iteration));
    }

    private void answer(TaskId run, Optional<String> end) {
        TrialCall call = openReports.remove(run);
        if (call != null) runner.reply(run, call, end);
    }

    /** Ends the task of a trial. If it waits for a reply, the reply tells it to end; otherwise the task is cancelled. */
    private void end(TaskId run, String reason) {
        if (openReports.containsKey(run)) {
            answer(run, Optional.of(reason));
            running.replace(run, OptionalLong.of(System.nanoTime() + TrialRunner.GRACE.toNanos()));
        } else if (running.containsKey(run)) runner.cancel(run);
    }

    // ---- replies and listeners

    private void exchangeMessages() {
        if (journal != null) journal.flush(); // a report is on disk before it is answered
        runner.send();
    }

    private void notifyListeners(SweepEvent<C, M> event) {
        for (Consumer<? super SweepEvent<C, M>> listener : listeners) {
            try {
                listener.accept(event);
            } catch (RuntimeException e) {
                LOG.warn("A listener of sweep {} threw an exception for the event {}", setup.name(), event, e);
            }
        }
    }
}
