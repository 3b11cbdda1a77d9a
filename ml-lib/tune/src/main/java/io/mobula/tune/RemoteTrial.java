package io.mobula.tune;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkWatch;
import io.mobula.train.Worker;
import io.mobula.train.group.Drains;
import io.mobula.tune.exec.CheckpointIgnored;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.KeepsFiles;
import io.mobula.tune.state.FolderParts;
import io.mobula.workflow.folder.LocalFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The implementation of {@link Trial} in the task that runs the user's code. Only for the thread of this code. */
final class RemoteTrial<M> implements Trial<M>, KeepsFiles {
    /** How long a trial waits for a report inbox that is moving to another node. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ActorHandle<ReportInbox> inbox;
    private final Objective<M> objective;
    private final Assignment assignment;
    private final Optional<Worker> worker;
    private final String node;
    private final Drains drains = new Drains(Mobula.current());
    /** The answer of {@link #shouldCheckpoint} on which the workers have agreed at their last report. */
    private boolean groupShouldCheckpoint;

    private int requests;
    private int iteration;
    /** Whether the user's code has read the checkpoint. */
    private boolean hasAsked;

    private Optional<CheckpointIgnored> ignored = Optional.empty();

    private Optional<String> stopped = Optional.empty();

    /** Holds the trial's folder, once its code has asked for it. */
    private Optional<ProcessGroup> scratch = Optional.empty();
    /** The last report; empty unless the sweep has answered it. */
    private Optional<TrialMessage.Reported> answered = Optional.empty();

    /** Set while the code of a saved sweep runs. */
    private Optional<WorkWatch> watch = Optional.empty();
    /** Whether the code has come to its end by itself. */
    private boolean hasCompleted;

    private RemoteTrial(
            ActorHandle<ReportInbox> inbox, Objective<M> objective, Assignment assignment, Optional<Worker> worker) {
        this.worker = worker;
        this.node =
                worker.map(Worker::node).orElseGet(() -> TaskContext.current().node());
        this.inbox = inbox;
        this.objective = objective;
        this.assignment = assignment;
        this.iteration = assignment.iteration();
    }

    /** Runs a trial. This is the code of its task. */
    static <C, M> void run(
            Trainable<C, M> trainable,
            Objective<M> objective,
            ActorHandle<ReportInbox> inbox,
            Assignment assignment,
            C config)
            throws Exception {
        RemoteTrial<M> trial = new RemoteTrial<>(inbox, objective, assignment, Optional.empty());
        TrialMessage.Began began = new TrialMessage.Began(assignment.trial(), assignment.run(), trial.node);
        inbox.send(i -> i.began(began));
        if (assignment.group().isEmpty()) trial.train(trainable, config);
        else
            assignment.group().get().run(assignment.id(), worker -> {
                new RemoteTrial<>(inbox, objective, assignment, Optional.of(worker)).train(trainable, config);
                return true;
            });
    }

    private void sendNodeOfWorker() {
        var began = new TrialMessage.Began(assignment.trial(), assignment.run(), node);
        inbox.send(i -> i.began(began));
    }

    private <C> void train(Trainable<C, M> trainable, C config) throws Exception {
        if (worker.isPresent()) sendNodeOfWorker();
        watch = assignment.watched().map(texts -> new WorkWatch(texts, config, this::sendSeen));
        try (Closeable _ = this::keepFolder;
                Closeable _ = this::endWatch) {
            if (watch.isEmpty()) run(trainable, config);
            else
                watch.get().call(() -> {
                    run(trainable, config);
                    return true;
                });
        }
    }

    private <C> void run(Trainable<C, M> trainable, C config) throws Exception {
        try {
            trainable.run(config, this);
            hasCompleted |= stopped.isEmpty();
            throwUnlessResultsCount(); // After a pause at the last report, the code may have exported an empty model.
        } catch (Exception | Error e) {
            // After a stop, exceptions of the user's code do not matter: the sweep has already recorded the trial's
            // end.
            if (stopped.isEmpty()) throw e;
        }
        if (ignored.isPresent()) throw ignored.get();
    }

    @Override
    public String id() {
        return assignment.id();
    }

    @Override
    public int number() {
        return assignment.trial();
    }

    @Override
    public String objective() {
        return objective.name();
    }

    @Override
    public Optional<Worker> worker() {
        return worker;
    }

    @Override
    public int attempt() {
        return assignment.attempt();
    }

    @Override
    public int repeat() {
        return assignment.repeat();
    }

    @Override
    public int threads() {
        return 1 + assignment.furtherThreads();
    }

    @Override
    public int iteration() {
        return iteration;
    }

    @Override
    public <S> Optional<S> checkpoint(Class<S> type) {
        hasAsked = true;
        return switch (assignment.checkpoint()) {
            case TrialCheckpoint.None() -> Optional.empty();
            case TrialCheckpoint.State(var _, Object value) -> Optional.of(type.cast(value));
        };
    }

    @Override
    public boolean shouldCheckpoint() {
        return worker.isEmpty() ? drains.wantCheckpoint() : groupShouldCheckpoint;
    }

    @Override
    public void report(M metrics) {
        report(metrics, new TrialCheckpoint.None(), false);
    }

    @Override
    public void report(M metrics, Object checkpoint) {
        report(metrics, new TrialCheckpoint.State(iteration + 1, checkpoint), false);
    }

    @Override
    public void complete(M metrics) {
        report(metrics, new TrialCheckpoint.None(), true);
    }

    @Override
    public void complete(M metrics, Object checkpoint) {
        report(metrics, new TrialCheckpoint.State(iteration + 1, checkpoint), true);
    }

    @Override
    public <V> V suggest(String name, Domain<V> domain) {
        return request(new SweepRequest.Suggest(name, domain)).parameter(name, domain);
    }

    @Override
    public void prune() {
        throwUnlessResultsCount();
        var _ = request(new SweepRequest.Prune());
    }

    private SweepAnswer.Accepted request(SweepRequest.Action action) {
        throwIfStopped();
        TrialMessage.Requested message = nextRequest(action);
        Reply reply = untilAnswered(
                () -> inbox.<Optional<Reply>>callAsync(i -> i.request(message)).get());
        obey(reply);
        return reply.answer().orElseThrow().orThrow();
    }

    private TrialMessage.Requested nextRequest(SweepRequest.Action action) {
        requests++;
        var call = TrialCall.request(
                worker.map(one -> requests * one.size() + one.rank()).orElse(requests));
        return new TrialMessage.Requested(assignment.task(), node, call, action);
    }

    @Override
    public Path folder() {
        if (scratch.isEmpty()) {
            if (stopped.isEmpty()) {
                var _ = request(new SweepRequest.OpenFolder());
            }
            try {
                scratch = Optional.of(ProcessGroup.open());
                Files.createDirectory(scratch.get().folder().resolve(id()));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw stop("its task was cancelled");
            }
        }
        return scratch.get().folder().resolve(id());
    }

    private void keepFolder() throws IOException {
        if (scratch.isEmpty()) return;
        try (var _ = scratch.get()) {
            Map<String, Path> files = LocalFiles.list(folder());
            if (!files.isEmpty() && ignored.isEmpty()) keepFiles(files);
        } catch (IOException failure) {
            // The exception of a stopped trial is not shown.
            System.err.println(PrintableText.of("The files of " + id() + " are not kept. " + failure.getMessage()));
            throw failure;
        }
    }

    @Override
    public boolean keepsFiles() {
        return assignment.watched().isPresent(); // only a saved sweep asks which files its trials use
    }

    @Override
    public void keepFiles(Map<String, Path> files) throws IOException {
        sendFiles(new SweepRequest.KeepFiles(Optional.empty()));
        sendFiles(new SweepRequest.KeepFiles(
                Optional.of(FolderParts.save(RunStorage.of(Mobula.current()), Path.of(id()), files))));
    }

    private void sendSeen(SeenFiles files) {
        sendFiles(new SweepRequest.NoteFiles(files));
    }

    private void endWatch() {
        if (watch.isEmpty()) return;
        try (WorkWatch ending = watch.get()) {
            if (!Thread.currentThread().isInterrupted()) ending.end(hasCompleted && worker.isEmpty());
        }
    }

    private void sendFiles(SweepRequest.Action action) {
        TrialMessage.Requested message = nextRequest(action);
        var _ = untilAnswered(
                () -> inbox.<Optional<Reply>>callAsync(i -> i.request(message)).get());
    }

    private void throwIfStopped() {
        if (stopped.isPresent()) throw new TrialStopped(id(), stopped.get());
    }

    /** Whether this code's metrics and checkpoints count. */
    private boolean isFirstRank() {
        return worker.map(Worker::rank).orElse(0) == 0;
    }

    /** Ends code that continues without reading its checkpoint, because it may have forgotten its state. */
    private void throwUnlessResultsCount() {
        throwIfStopped();
        // The other ranks may get the state from rank 0.
        if (hasAsked || assignment.iteration() == 0 || !isFirstRank()) return;
        ignored = Optional.of(new CheckpointIgnored(id(), assignment.iteration()));
        throw stop("it has not read its checkpoint, and runs again from its start");
    }

    private void report(M metrics, TrialCheckpoint checkpoint, boolean isLast) {
        throwUnlessResultsCount();
        hasCompleted = isLast;
        watch.ifPresent(WorkWatch::beforeReport);
        TrialMessage.Reported message = new TrialMessage.Reported(
                assignment.trial(),
                assignment.run(),
                node,
                iteration + 1,
                objective.scoreOrThrow(metrics),
                metrics,
                checkpoint,
                isLast,
                mayMove(checkpoint));
        answered = Optional.empty();
        Reply reply = worker.isEmpty() ? ask(message) : TrialGroup.report(worker.get(), message, () -> ask(message));
        if (worker.isPresent()) groupShouldCheckpoint = TrialGroup.fromFirstRank(worker.get(), drains.wantCheckpoint());
        iteration++;
        answered = Optional.of(repeated(message, new TrialCheckpoint.None()));
        obey(reply);
    }

    @Override
    public void addCheckpoint(Object checkpoint) {
        if (answered.isEmpty() && stopped.isEmpty())
            throw new IllegalStateException(id() + " has no report for this checkpoint. Call report(metrics) first");
        // A report that was interrupted has not counted, so its state belongs to no iteration.
        if (answered.isEmpty() || !isFirstRank()) return;
        Reply reply = ask(repeated(answered.get(), new TrialCheckpoint.State(iteration, checkpoint)));
        if (stopped.isEmpty()) obey(reply);
    }

    /** Code that has never asked for a checkpoint may be unable to continue from one. */
    private boolean mayMove(TrialCheckpoint checkpoint) {
        return hasAsked && checkpoint instanceof TrialCheckpoint.State && drains.wantCheckpoint();
    }

    private TrialMessage.Reported repeated(TrialMessage.Reported report, TrialCheckpoint checkpoint) {
        return new TrialMessage.Reported(
                report.trial(),
                report.run(),
                report.node(),
                report.iteration(),
                report.score(),
                report.metrics(),
                checkpoint,
                false,
                mayMove(checkpoint));
    }

    private void obey(Reply reply) {
        switch (reply.verdict()) {
            case GO_ON -> {}
            case END -> throw stop(reply.reason());
        }
    }

    private TrialStopped stop(String reason) {
        stopped = Optional.of(reason);
        return new TrialStopped(id(), reason);
    }

    /** Sends a report until the sweep's reply comes. Repeating it does no harm. If the metrics or the checkpoint cannot be sent, that exception goes to the user's code unchanged. */
    private Reply ask(TrialMessage.Reported message) {
        return untilAnswered(
                () -> inbox.<Optional<Reply>>callAsync(i -> i.report(message)).get());
    }

    private Reply untilAnswered(Supplier<Optional<Reply>> call) {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                Optional<Reply> reply = call.get();
                if (reply.isPresent()) return reply.get();
                endNanos = System.nanoTime() + PATIENCE.toNanos();
            } catch (WaitInterruptedException e) {
                throw stop("its task was cancelled");
            } catch (ActorUnavailableException e) {
                if (System.nanoTime() >= endNanos) throw unreachable(e);
                pause();
            } catch (ActorException | SessionException | ConnectionException e) {
                throw unreachable(e);
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stop("its task was cancelled");
        }
    }

    private SweepUnreachable unreachable(MobulaException e) {
        return new SweepUnreachable(id() + " could not report iteration " + (iteration + 1) + ": " + e.getMessage(), e);
    }
}
