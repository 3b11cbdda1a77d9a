package io.mobula.core.owner;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.InvariantViolation;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Failure.CopyLost.Why;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.ResultAck.Verdict;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.OwnedStream.Replay;
import io.mobula.core.owner.OwnedTask.State;
import io.mobula.core.task.NumberTable;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One shard of the tasks that a process owns: their attempts, results and cancellation (TASK-1 … TASK-8). A task stays here from its submission until the user has its outcome and no host has
 * to answer any more.
 *
 * <p>Confined: one thread at a time. Never blocks.
 */
public final class OwnerTasks {
    private final NumberTable<OwnedTask> tasks = new NumberTable<>();
    private final TaskCounters counters = new TaskCounters();
    /** Dead processes. Nothing is sent to them, because an assignment may arrive later than the news of the death (REF-6). */
    private final DeadProcesses dead = new DeadProcesses();

    /** Replacements for refs whose owners have died, kept while tasks may still use the old refs (REF-11). */
    private final HashMap<RefKey, RefKey> replacements = new HashMap<>();

    private final TaskEffects out;
    private final StreamElements elements;
    private final AbandonedPushes abandoned;
    /** True when the session has ended. Tasks submitted later fail. */
    private boolean closed;

    public OwnerTasks(TaskEffects out) {
        this.out = out;
        this.elements = new StreamElements(out);
        this.abandoned = new AbandonedPushes(out);
    }

    public int size() {
        return tasks.size() + abandoned.size();
    }

    /** Number of the program's tasks that end with their job and have no outcome yet. Cancelled tasks have one, and tasks of detached actors do not end with a job. */
    private long unended() {
        return tasks.inOrder().stream()
                .filter(task -> task.state != State.CLOSING && task.options.lifetime() == Lifetime.JOB)
                .filter(task -> !task.options.isUnlisted())
                .count();
    }

    public void handle(TaskEvent event) {
        switch (event) {
            case TaskEvent.Submitted(OwnedTask task) -> submitted(task);
            case TaskEvent.DependencyEnded ended -> dependencyEnded(ended);
            case TaskEvent.Assigned(OwnedTask task, ProcessId host) -> assigned(task, host);
            case TaskEvent.Unplaceable(OwnedTask task, Failure failure) -> {
                if (task.state == State.QUEUED) end(task, new Outcome.Failed(failure));
            }
            case TaskEvent.ResultArrived(ProcessId from, Message.Result result) -> resultArrived(from, result);
            case TaskEvent.RefusedArrived(ProcessId from, Message.Refused refused) -> refusedArrived(from, refused);
            case TaskEvent.EmitArrived(ProcessId from, Message.Emit emit) ->
                elements.arrived(tasks.get(emit.task()), from, emit);
            case TaskEvent.ElementsTaken(long number, long upTo) -> elements.taken(tasks.get(number), upTo);
            case TaskEvent.ProcessDied died -> processDied(died);
            case TaskEvent.EarlierDeaths(var processes) -> dead.startWith(processes);

            case TaskEvent.HostOutOfReach(ProcessId host, int shape) -> moveAway(host, shape);
            case TaskEvent.RefReplaced(RefKey ref, var replacement) ->
                replacement.ifPresentOrElse(next -> replacements.put(ref, next), () -> replacements.remove(ref));
            case TaskEvent.RetryDue(long number, int attempt) -> {
                OwnedTask task = tasks.get(number);
                if (task != null && task.state == State.DELAYED && task.attempt == attempt) queueWhenWhole(task);
            }
            case TaskEvent.GivenUp(long number, Failure failure, boolean alone) ->
                giveUp(tasks.get(number), failure, alone);
            case TaskEvent.Abandoned(long number) -> abandon(tasks.get(number));
            case TaskEvent.Asked(long number, Consumer<Optional<Shape>> answer) -> {
                OwnedTask task = tasks.get(number);
                answer.accept(
                        task != null && task.state == State.QUEUED
                                ? Optional.of(task.options.shape())
                                : Optional.empty());
            }
            case TaskEvent.UnendedAsked(Consumer<Long> answer) -> answer.accept(unended());
            case TaskEvent.PendingAsked(PendingCensus census, var answer) -> {
                census.add(counters, tasks);
                answer.accept(census);
            }
            case TaskEvent.Closed() -> {
                closed = true;
                tasks.inOrder().forEach(task -> giveUp(task, new Failure.JobEnded(), false));
            }
        }
    }

    private void submitted(OwnedTask task) {
        if (tasks.put(task.number, task) != null) throw new InvariantViolation("TASK-1", task + " was submitted twice");
        counters.add(task);
        boolean late = closed || (!dead.isEmpty() && dead.contains(task.job) && task.endsWith(task.job));
        if (late) { // submitted by a thread or a body that has not noticed the end yet
            end(task, new Outcome.Failed(new Failure.JobEnded()));
            return;
        }
        queueWhenWhole(task);
    }

    /** Queues the task, or lets it wait for its dependencies. Dependencies whose bytes were lost with a process are resolved again. */
    private void queueWhenWhole(OwnedTask task) {
        if (!dead.isEmpty() && task.hasArguments() && !task.isCall()) reopen(task, this::isLost);
        if (task.missing == 0) queue(task);
        else task.become(State.WAITING);
    }

    /** Whether the bytes were lost with the process that stored them, or with the ref's owner. */
    private boolean isLost(Outcome.Stored stored) {
        return dead.contains(stored.at()) || dead.contains(stored.copy().ref().owner());
    }

    private void reopen(OwnedTask task, Predicate<Outcome.Stored> isMissing) {
        task.reopen(isMissing, (index, ref, missed) -> out.resolveMissingBytes(task, index, ref, missed));
    }

    private void queue(OwnedTask task) {
        task.become(State.QUEUED);
        if (task.isCall()) out.queueCall(task, task.mayHaveRun ? RepeatState.REPEATABLE : RepeatState.NOT_RUN);
        else out.queue(task);
    }

    /** Records the outcome of a dependency. If it failed, the task fails with the same failure, without a wrapper. */
    private void dependencyEnded(TaskEvent.DependencyEnded ended) {
        OwnedTask task = tasks.get(ended.task());
        if (task == null || (task.state != State.WAITING && task.state != State.DELAYED)) return;
        if (!task.resolve(ended.index(), ended.outcome())) return;
        if (ended.outcome() instanceof Outcome.Failed(Failure failure)
                && TaskFailures.concerns(task, ended.index(), failure))
            end(
                    task,
                    new Outcome.Failed(task.lostAt()
                            .map(at -> TaskFailures.ofArgument(failure, at))
                            .orElse(failure)));
        else if (task.missing == 0 && task.state == State.WAITING) queueWhenWhole(task);
    }

    private void assigned(OwnedTask task, ProcessId host) {
        if (task.state != State.QUEUED || abandoned.holdsBack(task, host)) {
            out.creditUnused(task, host);
            return;
        }
        if (!dead.isEmpty() && dead.contains(host)) {
            queue(task);
            return;
        }
        if (task.hasArguments()
                && !host.equals(task.owner)
                && task.inlineArgumentBytes() > Failure.ArgumentsTooLarge.MOST_IN_HAND) {
            out.creditUnused(task, host);
            end(
                    task,
                    new Outcome.Failed(new Failure.ArgumentsTooLarge(
                            task.inlineArgumentBytes(), Failure.ArgumentsTooLarge.MOST_IN_HAND)));
            return;
        }
        FailedFetch failed = task.failedFetch();
        if (failed != null && failed.repeats(task, host)) out.shell().fetchRepeated(failed);
        task.become(State.PUSHED);
        task.host = host;
        task.push++;
        if (!replacements.isEmpty()) task.rename(replacements);
        task.hasLeft = out.push(task, host, task.attempt, task.push);
        if (task instanceof OwnedStream stream && task.push > 1) elements.pushedAgain(stream, host);
    }

    private void resultArrived(ProcessId from, Message.Result result) {
        OwnedTask task = tasks.get(result.task());
        if (task == null || !isCurrent(task, from, result.push())) {
            // also for tasks that were deleted long ago (TASK-5)
            if (!abandoned.answered(from, result)) out.acknowledge(task, from, result, Verdict.STALE);
            return;
        }
        boolean closing = task.state == State.CLOSING;
        if (!closing && result.outcome() instanceof Outcome.Failed(Failure.MayHaveRun death)) {
            out.acknowledge(task, from, result, Verdict.STALE);
            childDied(task, from, death);
            return;
        }
        RefKey lost = closing ? null : TaskFailures.lostWithItsOwner(task, result);
        if (closing || lost != null || retries(task, result)) {
            out.acknowledge(task, from, result, Verdict.STALE);
            out.pushAnswered(task, from);
            task.host = null;
            if (closing) close(task);
            else if (lost != null) runAgain(task, lost);
            else retry(task);
            return;
        }
        remember(task, result.outcome());
        out.acknowledge(task, from, result, Verdict.OK);
        out.pushAnswered(task, from);
        task.host = null;
        forget(task);
        out.complete(task, result.outcome());
    }

    /** The process that did the body's work has died, but the host lives (TASK-6). */
    private void childDied(OwnedTask task, ProcessId host, Failure.MayHaveRun death) {
        task.host = null;
        if (task.isCall()) {
            out.lifeEnded(task);
            callLost(task, host);
            return;
        }
        out.pushAnswered(task, host);
        if (task.options.maxRetries() == 0) {
            end(task, new Outcome.Failed(death));
        } else if (task.isExhausted()) {
            end(task, new Outcome.Failed(new Failure.RetriesExhausted(task.attempt, host, death.why())));
        } else {
            task.attempt++;
            queueWhenWhole(task);
        }
    }

    static boolean isCurrent(OwnedTask task, ProcessId from, int push) {
        return (task.state == State.PUSHED || task.state == State.CLOSING)
                && task.push == push
                && from.equals(task.host);
    }

    private void runAgain(OwnedTask task, RefKey lost) {
        if (!task.reopen(lost, (index, ref) -> out.resolveDeadRef(task, index, ref, lost))) {
            end(
                    task,
                    new Outcome.Failed(new Failure.OwnerDied(
                            lost))); // the owner of the value that contains the ref has to recover it
            return;
        }
        task.attempt++;
        queueWhenWhole(task);
    }

    private boolean retries(OwnedTask task, Message.Result result) {
        Failure.Application failure = TaskFailures.applicationFailure(result);
        RetryRule rule = task.options.retry();
        if (failure == null || !rule.appliesTo(failure.types())) return false;
        long nowNanos = out.shell().nowNanos();
        if (task.retried == 0) task.firstStartNanos = nowNanos - result.runNanos();
        int failures = task.retried + 1;
        return rule.allows(failures, nowNanos - task.firstStartNanos, rule.pauseNanos(failures, 0));
    }

    private void retry(OwnedTask task) {
        long delayNanos = task.options.retry().pauseNanos(task.retried + 1, 0); // the shell draws the jitter
        task.retried++;
        task.attempt++;
        task.become(State.DELAYED);
        out.shell().retryLater(task, task.attempt, delayNanos);
    }

    /** Queues a refused task again. It has certainly not run, so this costs no attempt (TASK-3). */
    private void refusedArrived(ProcessId from, Message.Refused refused) {
        OwnedTask task = tasks.get(refused.task());
        if (task == null || !isCurrent(task, from, refused.push())) {
            abandoned.refused(from, refused);
            return;
        }
        out.pushRefused(task, from, refused);
        task.host = null;
        boolean closing = task.state == State.CLOSING;
        if (closing || !task.isCall()) out.pushEnded(task, from); // a refused call is reported by queueing it again
        if (closing) close(task);
        else if (refused.missed().isEmpty()) queue(task);
        else argumentsMissed(task, from, refused.missed());
    }

    /** Lets the task wait until the missing arguments are available again. This costs no attempt. */
    private void argumentsMissed(OwnedTask task, ProcessId host, List<RefKey> missed) {
        RefKey first = missed.getFirst();
        ProcessId at = task.locationOf(first).orElse(first.owner());
        if (!task.mayMissAgain(new FailedFetch(host, first, at))) {
            end(task, new Outcome.Failed(new Failure.CopyLost(first, at, Why.UNREACHABLE)));
            return;
        }
        reopen(task, stored -> missed.contains(stored.copy().ref()));
        queueWhenWhole(task);
    }

    private void close(OwnedTask task) {
        forget(task);
        remember(task, new Outcome.Failed(new Failure.Cancelled()));
    }

    /** Tells the lineage about results that may have to be computed again, and about repeated tasks. */
    private void remember(OwnedTask task, Outcome outcome) {
        if (outcome.dependsOnOtherProcesses(task.owner) || task.isRerun()) out.remember(task, outcome);
    }

    /** Handles the death of a process: pushes to it fail (TASK-6). If it was a driver, all tasks of its job end, whoever owns them. */
    private void processDied(TaskEvent.ProcessDied died) {
        ProcessId process = died.process();
        dead.add(process);
        abandoned.died(process);
        for (OwnedTask task : tasks.inOrder()) {
            if (task.endsWith(process)) giveUp(task, new Failure.JobEnded(), false);
            if (!process.equals(task.host)) {
                argumentsLost(task);
                continue;
            }
            task.host = null;
            boolean closing = task.state == State.CLOSING;
            if (closing || !task.isCall()) out.pushEnded(task, process);
            if (!closing && task instanceof OwnedStream stream && stream.replay != Replay.RESTART)
                stream.delivered = Math.min(stream.delivered, out.shell().elementsLost(stream, process));
            if (closing) {
                close(task);
            } else if (!task.hasLeft) {
                queueWhenWhole(task); // it has certainly not run: this costs no attempt
            } else if (died.blame() == TaskEvent.Blame.OUT_OF_MEMORY
                    && died.ran().contains(task.pushId())) {
                if (task.isCall()) out.pushEnded(task, process);
                end(task, new Outcome.Failed(new Failure.OutOfMemory(process, died.why())));
            } else if (task.isCall()) {
                callLost(task, process);
            } else if (task.options.maxRetries() == 0) {
                end(task, new Outcome.Failed(new Failure.MayHaveRun(process, died.why())));
            } else if (TaskFailures.isInnocent(task, died) && task.isSpared()) {
                queueWhenWhole(task); // this costs no attempt
            } else if (died.ran().contains(task.pushId()) && task.isPoisonous()) {
                end(task, new Outcome.Failed(new Failure.Poisonous(process, died.why())));
            } else if (!task.isExcused(died.blame()) && task.isExhausted()) {
                end(task, new Outcome.Failed(new Failure.RetriesExhausted(task.attempt, process, died.why())));
            } else {
                task.attempt++;
                queueWhenWhole(task);
            }
        }
    }

    /** Starts another attempt of the tasks that were pushed to an unreachable host and may run twice (TASK-12). */
    private void moveAway(ProcessId host, int shape) {
        for (OwnedTask task : tasks.inOrder()) {
            boolean there = task.state == State.PUSHED
                    && host.equals(task.host)
                    && task.options.shape().number() == shape;
            if (!there || task instanceof OwnedStream || task.isExhausted()) continue;
            abandoned.add(task, host);
            task.host = null;
            task.attempt++;
            queueWhenWhole(task);
        }
    }

    /** Resolves arguments again that were lost before the task was sent. If it was sent, the host reports missing arguments. */
    private void argumentsLost(OwnedTask task) {
        switch (task.state) {
            case WAITING, QUEUED, DELAYED -> {
                if (task.isCall() && task.state != State.WAITING) return; // it keeps its position
                reopen(task, this::isLost);
                if (task.missing > 0 && task.state == State.QUEUED) task.become(State.WAITING);
            }
            case PUSHED, CLOSING, ENDED -> {}
        }
    }

    /** Queues a call again whose host has died. It waits until the directory says whether the actor restarts (CALL-6). */
    private void callLost(OwnedTask task, ProcessId host) {
        boolean again = task.attempt - task.retried <= task.options.maxRetries()
                && !(task instanceof OwnedStream stream && stream.replay == Replay.NEVER && stream.delivered > 0);
        if (again) task.attempt++;
        task.mayHaveRun = true;
        task.become(State.QUEUED);
        out.queueCall(task, again ? RepeatState.REPEATABLE : new RepeatState.NotRepeatable(host));
    }

    private void giveUp(@Nullable OwnedTask task, Failure failure, boolean alone) {
        if (task == null || task.state == State.CLOSING) return;
        if (task.isRerun() && !(failure instanceof Failure.JobEnded)) return; // the user had its outcome long ago
        if (task.state == State.PUSHED && task.host != null) {
            // The host of a killed actor is told by the directory. It returns waiting calls before it interrupts
            // running
            // ones. With single cancels, a waiting call could start when the one before it is interrupted.
            if (!(failure instanceof Failure.ActorDied))
                out.send(task.host, new Message.Cancel(task.number, task.push, alone));
            task.become(State.CLOSING);
            out.complete(task, new Outcome.Failed(failure));
        } else {
            end(task, new Outcome.Failed(failure));
        }
    }

    /** Cancels a repeated task whose result nothing needs any more. No user is told. */
    private void abandon(@Nullable OwnedTask task) {
        if (task == null || !task.isRerun() || task.state == State.CLOSING) return;
        task.abandon();
        if (task.state == State.PUSHED && task.host != null) {
            out.send(task.host, new Message.Cancel(task.number, task.push, false));
            task.become(State.CLOSING);
        } else {
            close(task);
        }
    }

    private void end(OwnedTask task, Outcome outcome) {
        if (task.isCall() && task.state == State.WAITING) out.callWithdrawn(task);
        forget(task);
        remember(task, outcome);
        out.complete(task, outcome);
    }

    private void forget(OwnedTask task) {
        if (task.state == State.QUEUED && !task.isCall()) out.unqueue(task);
        task.become(State.ENDED);
        tasks.remove(task.number);
        counters.remove(task);
    }

    /** Checks TASK-1: a task has a host exactly while that host has to answer, and waits only if a dependency is missing. */
    public void validate() {
        for (OwnedTask task : tasks.inOrder()) {
            boolean owed = task.state == State.PUSHED || task.state == State.CLOSING;
            if (owed != (task.host != null))
                throw new InvariantViolation("TASK-1", task + " is " + task.state + " with host " + task.host);
            if (task.state == State.WAITING && task.missing == 0)
                throw new InvariantViolation("TASK-1", task + " waits, but no dependency is missing");
            if (task instanceof OwnedStream stream && stream.taken > stream.delivered)
                throw new InvariantViolation("STR-3", task + " has more elements taken than delivered");
            if (task.state == State.ENDED)
                throw new InvariantViolation("TASK-1", task + " has ended, but is still listed");
        }
    }
}
