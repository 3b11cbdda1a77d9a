package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.RunClient.Change;
import io.mobula.run.RunReplays;
import io.mobula.run.SavedName;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunStore.Stored;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunView;
import io.mobula.run.view.StepView;
import io.mobula.workflow.artifact.ArtifactLineage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A handle of one execution of a workflow. Dropping it, or ending the program, does not cancel the run.
 *
 * <p>Delivery: a method that changes the run returns when its request is on disk; the run applies it a moment later.
 *
 * <p>Failure: {@link WorkflowException}, with {@code RUN_UNKNOWN} if the run was deleted, and
 * {@code RUN_IN_OTHER_STATE} if its state does not allow the request.
 *
 * <p>Thread safety: any thread.
 *
 * @param <O> the type of the result
 */
public final class Run<O extends @Nullable Object> {
    private static final int MOST_ID_CHARS = 200;

    private final RunClient client;
    private final RunStore store;
    private final String id;
    private final Values values;
    private final RunSteering steering;

    Run(RunClient client, String id, Values values, Optional<Supplier<RunCommand.Define>> code) {
        this(new RunSteering(client, id, code, client.storage().decider()), values);
    }

    private Run(RunSteering steering, Values values) {
        this.client = steering.client;
        this.store = client.store();
        this.id = steering.id;
        this.values = values;
        this.steering = steering;
    }

    /** The name of the workflow and a number, for example {@code nightly-17}. */
    public String id() {
        return id;
    }

    public RunStatus status() {
        return RunStatus.of(steering.stored().summary(), client);
    }

    /** The {@linkplain WorkflowVersions version} of the workflow that the run has now; empty if its code was not registered. */
    public Optional<Integer> version() {
        return steering.stored().summary().version();
    }

    /** The steps that have begun, in the order of their starts. Reads the run's whole journal. */
    public List<StepStatus> steps() {
        RunSummary summary = steering.stored().summary();
        var run = new StepView.OfRun(
                RunView.of(summary, client), store.commands(id).restarts().size());
        return store.stepsInOrder(id).stream()
                .flatMap(step -> StepView.of(step, run).stream())
                .map(StepStatus::of)
                .toList();
    }

    /**
     * The artifacts of the steps that have succeeded, and those that failed steps have kept, in the order of the steps' ends.
     * Reads the run's whole journal.
     */
    public List<ArtifactStatus> artifacts() {
        steering.stored();
        return new ArtifactLineage(store).artifacts(id);
    }

    /**
     * One of the run's {@link #artifacts}, followed by all artifacts that it was made from, each once. The list includes
     * those of other runs, and ends at an artifact whose run was deleted.
     */
    public List<ArtifactStatus> lineage(ArtifactStatus artifact) {
        return new ArtifactLineage(store).lineage(artifact);
    }

    /** The graph of the run's workflow; empty for plain code. */
    public Graph graph() {
        if (AttachedRuns.isAttached(steering.stored().summary())) return new Graph(List.of());
        return Graph.load(store.commands(id).definition().outline(), values);
    }

    /** Waits for the end of the run and returns its result. Throws {@link WorkflowException} if it has none. */
    @CanIgnoreReturnValue
    public O result() {
        return result(Duration.ofNanos(Long.MAX_VALUE));
    }

    /** Like {@link #result()}, but throws {@code RUN_NOT_ENDED} when the time is up. The run continues. */
    @CanIgnoreReturnValue
    @SuppressWarnings({"unchecked", "NullAway"}) // the result was saved with the workflow's type, which may allow null
    public O result(Duration atMost) {
        Ending ending = steering.awaitEnding(TimeUnit.NANOSECONDS.convert(atMost));
        client.storage().collectFiles();
        return switch (ending) {
            case Ending.Succeeded(Value value) -> (O) values.load(value);
            case Ending.Failed(Failure failure, var _) -> throw WorkflowException.ofRun(id, failure, values);
        };
    }

    public <P> void send(Signal<P> signal, P payload) {
        send(signal, payload, UUID.randomUUID().toString());
    }

    /** Sends a signal. If one with the same name and id was sent before, the run ignores this one. */
    public <P> void send(Signal<P> signal, P payload, String signalId) {
        if (!signal.type().isInstance(payload))
            throw new IllegalArgumentException("The payload of signal " + signal.name() + " must be a "
                    + signal.type().getName());
        send(new RunCommand.Send(signal.name(), signalId, values.save(payload, "signal " + signal.name()), false));
    }

    void send(RunCommand.Send signal) {
        if (signal.id().length() > MOST_ID_CHARS)
            throw new IllegalArgumentException("The id of a signal has at most " + MOST_ID_CHARS + " characters");
        try {
            steering.command(signal, "get a signal");
        } catch (WorkflowException ended) {
            if (!store.commands(id).hasSignal(signal.name(), signal.id())) throw ended;
        }
    }

    /** Starts no more tasks until {@link #resume}. Running tasks, sleeps and time limits continue. A detached sweep holds its trials. */
    public void pause() {
        requests().checkPausable();
        steering.command(RunCommand.Control.PAUSE, "be paused");
    }

    public void resume() {
        steering.command(RunCommand.Control.RESUME, "be resumed");
    }

    /** Interrupts the running tasks, and then runs the undo and {@code andFinally} steps. */
    public void cancel() {
        steering.command(RunCommand.Control.CANCEL, "be cancelled");
    }

    /** Interrupts the running tasks and ends the run at once, without any cleanup. */
    public void kill() {
        steering.command(RunCommand.Control.KILL, "be killed");
    }

    /**
     * Continues a failed or cancelled run. The steps that made it fail run again, and so do those that were undone and
     * those that come after either. All other results are kept, even if their code has changed. But the run stops with
     * {@code STEP_CODE_CHANGED} if such a step has other captured values or dependencies now.
     */
    public void retry() {
        steering.restart(List.of(), List.of());
    }

    /**
     * Like {@link #retry}, and keeps the results at or within this step even if their captured values or dependencies
     * differ now. Later steps then get results that were computed from other values.
     *
     * @param step a path, such as {@code fit[2]/train}, or one without numbers for all its items and uses
     */
    public void retryKeeping(String step) {
        requests().checkExists(step);
        steering.restart(List.of(), List.of(step));
    }

    /**
     * Like {@link #retry}, and also runs this step again, with all steps within it and after it. The run may have
     * succeeded.
     *
     * @param step a path, such as {@code fit} or {@code fit[2]/train}
     */
    public void retryFrom(String step) {
        requests().checkRepeatable(step);
        steering.restart(List.of(step), List.of());
    }

    /**
     * Like {@link #retryFrom}, but as a new run, which it returns. This run does not change, and may be deleted afterwards. The
     * new one has its input, scheduled time, cause and earlier results, and its key with {@code ~2} or the next number.
     * It never undoes a step whose result it has copied.
     */
    @CanIgnoreReturnValue
    public Run<O> replayFrom(String step) {
        while (true) {
            Stored run = steering.stored();
            if (AttachedRuns.isAttached(run.summary())
                    || SavedName.isShared(run.summary().identity()))
                throw steering.refusal(run, "be replayed", ", and it is no run of a workflow. Start its program again");
            Change retry = steering.restart(run, "be replayed", List.of(step), List.of());
            requests().checkRepeatable(step);
            Optional<String> started = new RunReplays(client).tryStart(run, step, retry);
            if (started.isPresent()) return new Run<>(steering.of(started.get()), values);
        }
    }

    /** The id of the run from which this one was {@linkplain #replayFrom replayed}. That run may be deleted. */
    public Optional<String> replayOf() {
        steering.stored();
        return store.commands(id).origin().map(RunCommand.CopiedFrom::run);
    }

    /**
     * Like {@link #retry}, but a step that has failed or was cancelled does not run again: it counts as succeeded. It has no result,
     * so a step or plain code that reads one fails. {@link #retryFrom} takes the mark back.
     *
     * <p>If the step gives the result of a map's item, the map has no result either. Plain code continues past a marked
     * task only if its body returns nothing.
     *
     * @param step a path, or one without numbers for all its items and uses that have not succeeded
     * @param reason one line of up to 200 characters, which stays in the run's history
     */
    public void markDone(String step, String reason) {
        mark(step, RunCommand.Mark.As.DONE, reason);
    }

    /** Like {@link #markDone}, but in a graph the step counts as skipped, as if its condition were false. */
    public void markSkipped(String step, String reason) {
        mark(step, RunCommand.Mark.As.SKIPPED, reason);
    }

    private void mark(String step, RunCommand.Mark.As as, String reason) {
        StepRequests.checkReason(reason);
        String action = "have a step marked";
        steering.change(run -> {
            if (run.summary().state() == RunSummary.State.SUCCEEDED)
                throw steering.refusal(run, action, ". Only a run that has failed or was cancelled takes a mark");
            return requests().withMark(steering.restart(run, action, List.of(), List.of()), step, as, reason);
        });
    }

    /**
     * Starts the next attempt at once, for the tasks at or within this step that wait for one. It counts as one of
     * their retries. If more than 10,000 wait, the first 10,000 start.
     *
     * <p>Failure: {@code RUN_IN_OTHER_STATE} if no such task waits.
     *
     * @param step a path, such as {@code fit[2]/train}, or one without the numbers of items
     */
    public void retryNow(String step) {
        steering.change(run -> {
            if (run.summary().state().hasEnded()) throw steering.refusal(run, "start an attempt", "");
            return new Change(run.summary(), List.of(requests().skipPause(step)));
        });
    }

    /** Deletes a run that has ended, or whose embedded program has, with its results. Its key is free again. */
    public void delete() {
        steering.delete();
    }

    /**
     * Writes the run's records to a new file, for {@link Workflows#compare(Workflow, Path)}. The file contains the input,
     * captured values, signals, results and output, except values above 16 KiB.
     *
     * <p>Failure: {@code UncheckedIOException} if the file exists or cannot be written.
     */
    public void export(Path file) {
        try {
            copy().write(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "Could not export run " + id + ": " + failure + ". Name a new file in a folder that you may write",
                    failure);
        }
    }

    /**
     * A handle whose retry uses the code that is {@linkplain Workflows#register registered} now.
     *
     * <p>Failure: {@code IllegalArgumentException} if the workflow is not registered, or cannot be started.
     */
    public Run<O> withRegisteredCode() {
        RegisteredWorkflows.Entry latest = new RegisteredWorkflows(client)
                .latest(steering.stored().summary().identity().workflow());
        return new Run<>(
                new RunSteering(
                        client,
                        id,
                        Optional.of(latest::code),
                        latest.registration().program()),
                values);
    }

    /** Whether the workflow was registered after this run has started, with other code than the run has. */
    public boolean hasNewerCode() {
        RunSummary.Identity run = steering.stored().summary().identity();
        var registered = new RegisteredWorkflows(client);
        return registered
                        .find(run.workflow())
                        .filter(found ->
                                found.registeredMillis() >= run.startedMillis() && registered.isStartable(found))
                        .isPresent()
                && !registered
                        .latest(run.workflow())
                        .code()
                        .hasCodeOf(store.commands(id).definition());
    }

    RunHints hints() {
        return new RunHints(client, id);
    }

    RunCopy copy() {
        return RunCopy.of(store, id).orElseThrow(() -> WorkflowException.ofUnknownRun(id));
    }

    /** Lets this program execute the run, if the embedded program that had it has ended. */
    @CanIgnoreReturnValue
    Run<O> continued() {
        steering.takeOver();
        return this;
    }

    StepRequests requests() {
        steering.stored();
        return new StepRequests(this, client);
    }

    @Override
    public String toString() {
        return id;
    }
}
