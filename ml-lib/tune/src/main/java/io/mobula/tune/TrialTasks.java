package io.mobula.tune;

import io.mobula.api.ActorHandle;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.run.host.StepRelay;
import io.mobula.run.reads.WorkTexts;
import io.mobula.tune.core.Event.Failure;
import io.mobula.tune.exec.CheckpointIgnored;
import io.mobula.tune.exec.TaskFailure;
import io.mobula.tune.exec.TrialRunner;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.setup.TrialDisturbed;
import io.mobula.workflow.library.WorkFacts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Submits the tasks of a sweep's trials, calls their inbox, and classifies their failures. */
final class TrialTasks<C, M> {

    private final ActorHandle<ReportInbox> inbox;
    private final TaskBuilder task;
    private final String sweep;
    private final Trainable<C, M> trainable;
    private final Fn<M, ? extends Number> metric;
    private final Objective.Direction direction;
    private final Retry retry;
    private final Resources resources;
    private final Optional<TrialGroup> group;
    private final Optional<WorkTexts> watched;

    /** @param placement says on which nodes the tasks may run */
    TrialTasks(SweepSetup<C, M> setup, ActorHandle<ReportInbox> inbox, TaskBuilder placement) {
        Options<C, M> options = setup.options();
        this.sweep = setup.name();
        this.trainable = setup.trainable();
        this.metric = options.objective.metric();
        this.direction = Objective.of(options.objective).direction();
        this.retry = options.retry;
        this.resources = options.resources;
        this.group =
                options.workers > 1 ? Optional.of(new TrialGroup(sweep, options.workers, resources)) : Optional.empty();
        this.watched = options.resume || options.detached
                ? Optional.of(WorkFacts.textsToWatch(setup.mobula(), trainable, Trainable.class))
                : Optional.empty();
        this.inbox = inbox;
        // The sweep itself restarts failed trials. If the runtime repeated a task, it would continue from an old
        // checkpoint.
        this.task = placement
                .resources(group.isPresent() ? SweepSetup.labelsOf(resources) : resources)
                .maxRetries(0);
    }

    /** Adds the facts that are equal for all trials. */
    Assignment sized(Assignment assignment) {
        return assignment.reserving(resources, group, watched);
    }

    /** Starts a task of a trial. The trainable and the metric are captured directly and not in a record, so that the runtime finds the refs in them, which the task depends on. */
    ObjectRef<Void> start(Assignment assignment, C config) {
        ActorHandle<ReportInbox> inbox = this.inbox;
        Trainable<C, M> trainable = this.trainable;
        Fn<M, ? extends Number> metric = this.metric;
        Objective.Direction direction = this.direction;
        return task.name(sweep + "/" + assignment.id())
                .submit(() ->
                        RemoteTrial.run(trainable, new Objective<>(metric, direction), inbox, assignment, config));
    }

    /** The same for a sweep within a step, whose log gets the output of the trial. */
    ObjectRef<Void> startInStep(Assignment assignment, C config, StepRelay.Sender step) {
        ActorHandle<ReportInbox> inbox = this.inbox;
        Trainable<C, M> trainable = this.trainable;
        Fn<M, ? extends Number> metric = this.metric;
        Objective.Direction direction = this.direction;
        return task.name(sweep + "/" + assignment.id()).submit(() -> {
            step.call(assignment.id(), () -> {
                RemoteTrial.run(trainable, new Objective<>(metric, direction), inbox, assignment, config);
                return null;
            });
        });
    }

    /** The inbox may restart any number of times, because its state need not survive. */
    static ActorHandle<ReportInbox> startInbox(Mobula mobula) {
        return mobula.actor().resources(Resources.none()).maxRestarts(-1).start(ReportInbox::new);
    }

    /** Sends replies to trials, and waits for their next messages. */
    ObjectRef<List<TrialMessage>> exchange(List<Reply> replies) {
        return inbox.callAsync(i -> i.exchange(replies));
    }

    /** Sends replies to trials while an {@link #exchange} is still open. */
    void reply(List<Reply> replies) {
        inbox.send(i -> i.reply(replies));
    }

    /** Sends the last replies and ends the inbox. */
    void close(List<Reply> replies) {
        inbox.run(i -> i.close(replies)).get(TrialRunner.GRACE);
        inbox.stop().get(TrialRunner.GRACE);
    }

    /** Has the executor call a function at the end of a call or task. */
    static <T> void whenEnded(ObjectRef<T> ref, Executor executor, BiConsumer<T, @Nullable Throwable> then) {
        var _ = ref.toCompletableFuture()
                .whenComplete((value, error) -> executor.execute(() -> then.accept(
                        value,
                        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error)));
    }

    /** A saved sweep stops if its job or step is ending, or if no node fits its trials. */
    TaskFailure failure(Throwable error) {
        boolean stopsSavedSweep = error instanceof SessionException
                || error instanceof PlacementException
                || error instanceof ConnectionException
                || error instanceof TaskCancelledException;
        return new TaskFailure(kind(error), text(error), stopsSavedSweep, error);
    }

    /** Classifies a failure, which decides whether the trial may be started again. */
    private Failure kind(Throwable error) {
        return switch (error) {
            case TaskLostException _, ObjectException _ -> Failure.LOST;
            case TaskFailedException failed -> {
                if (failed.cause(TrialDisturbed.class).isPresent()) yield Failure.DRAINED;
                if (failed.cause(SweepUnreachable.class).isPresent()) yield Failure.LOST;
                if (failed.cause(CheckpointIgnored.class).isPresent()) yield Failure.THREW_FINALLY;
                yield RetryRule.of(retry).appliesTo(RetryRule.typesOf(TaskFailure.thrown(failed)))
                        ? Failure.THREW
                        : Failure.THREW_FINALLY;
            }
            default -> Failure.THREW_FINALLY;
        };
    }

    /** The text for tables: the user's exception without the exceptions around it. */
    static String text(Throwable error) {
        if (error instanceof TaskFailedException && error.getCause() instanceof OutOfMemoryError memory)
            return "out of memory: " + memory.getMessage();
        if (error instanceof TaskFailedException && error.getCause() != null)
            return error.getCause().toString();
        // The runtime's advice is for users' own tasks. A sweep repeats its lost trials by itself.
        if (error instanceof TaskLostException lost)
            return String.valueOf(lost.getMessage()).replaceFirst("; it may have run, .* allow retries", "");
        return error instanceof MobulaException known ? known.getMessage() : error.toString();
    }
}
