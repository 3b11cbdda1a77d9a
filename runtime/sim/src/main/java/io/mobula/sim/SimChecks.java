package io.mobula.sim;

import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Failure.CopyLost.Why;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.TaskOptions;
import java.util.List;
import java.util.Map;

/**
 * Checks that simulated tasks start only where and as often as allowed, and end with the right value or a justified
 * failure.
 */
final class SimChecks {
    final SimGpus gpus = new SimGpus();

    private final SimWorld world;
    private final SimControl control;
    private final Map<ProcessId, SimProcess> processes;

    SimChecks(SimWorld world, SimControl control, Map<ProcessId, SimProcess> processes) {
        this.world = world;
        this.control = control;
        this.processes = processes;
    }

    void started(ProcessId host, HostedTask task) {
        if (control.isSettled(task.owner) && !control.isDead(host))
            throw new IllegalStateException("REF-14: " + host + " begins " + task + ", whose owner's death is settled");
        SimResult result = world.resultOf(task);
        result.starts++;
        if (!result.isCall() && !result.demand.fitsIn(SimResources.capacity(host)))
            throw new IllegalStateException(
                    "RES-2: " + result + " asks for " + result.demand + " and was started on " + host);
        if (result.isCall()) {
            callStarted(task, result);
            return;
        }
        gpus.began(host, task, result.demand, task.gpuNumbers());
        if (result.recomputing && ++result.startsInRecomputation > 1) world.reached(SimProbes.LOST_WHILE_MADE_AGAIN);
        boolean mayFail =
                result.script.failures() > 0 || !result.script.children().isEmpty();
        int most = 1 + result.maxRetries + excused(result) + (mayFail ? SimTasks.RULE.times() : 0);
        if (result.starts > most)
            throw new IllegalStateException("TASK-6, TASK-8: " + result + " may run " + most + " times and was started "
                    + result.starts + " times");
    }

    /** The most attempts that this task may have lost with silent hosts. */
    private int excused(SimResult result) {
        if (result.maxRetries == 0) return 0;
        long dead = result.hosts.stream().filter(control::isDead).count();
        return (int) Math.min(dead, TaskOptions.MOST_EXCUSED);
    }

    void pushed(SimResult result, ProcessId host) {
        result.hosts.add(host);
        if (result.isRouted() && result.hasElements)
            throw new IllegalStateException("CALL-8: " + result + " is sent again, although it has elements");
    }

    private void callStarted(HostedTask task, SimResult result) {
        if (result.starts > 1 + result.maxRetries)
            throw new IllegalStateException("CALL-6: " + result + " may run " + (1 + result.maxRetries)
                    + " times and was started " + result.starts + " times");
        if (task.actor == null || !(task.actor.shell instanceof SimActorInstance instance))
            throw new IllegalStateException("CALL-1: " + task + " starts without an actor");
        instance.started(task, result.turn);
        if (!result.isRouted()) return;
        for (SimResult earlier : processes.get(task.owner).tasks().results().values())
            if (earlier.target.equals(result.target)
                    && earlier.turn < result.turn
                    && earlier.outcome() == null
                    && !instance.hasStarted(earlier))
                throw new IllegalStateException("CALL-8: " + result + " overtakes " + earlier + " in " + task.actor);
    }

    /** The end of a route's actor fails no call. */
    private boolean mayFailOnRoute(SimResult result, Failure failure) {
        long lostLives = result.handedBack
                + result.hosts.stream().filter(control::isDead).count();
        return switch (failure) {
            case Failure.DeadlinePassed() -> result.deadlineNanos != Long.MAX_VALUE;
            case Failure.ActorUnavailable _ -> lostLives > (result.hasElements ? 0 : result.maxRetries);
            // A host reports the kill in place of an exception that it had not sent yet.
            case Failure.Application _, Failure.ActorDied _ -> result.script.failures() > 0 && result.starts > 0;
            default -> false;
        };
    }

    void check(SimResult result, Outcome outcome) {
        if (outcome instanceof Outcome.Failed(Failure failure)) checkFailure(result, failure);
        else if (world.valueOf(outcome) != result.expected())
            throw new IllegalStateException(result + " has a wrong value");
    }

    /** Checks the new outcome of a value that was lost. */
    void madeAgain(SimResult result, Outcome outcome) {
        if (outcome instanceof Outcome.Failed(Failure failure)) checkLoss(result, failure);
        else check(result, outcome);
    }

    /** Checks that the events of this run justify the loss of a value. */
    private void checkLoss(Object what, Failure failure) {
        boolean allowed = switch (failure) {
            case Failure.CopyLost lost -> lost.why() == Why.UNREACHABLE || isJustified(lost);
            case Failure.RetriesExhausted _ -> deathsOrCrashes() > 0;
            case Failure.Poisonous _, Failure.OutOfMemory _ -> false;
            case Failure.OwnerDied(RefKey ref) -> control.isDead(ref.owner());
            case Failure.Freed _, Failure.JobEnded _, Failure.Infeasible _, Failure.OverQuota _ -> true;
            case Failure.Application _ -> what instanceof SimResult result && dependsOnChildren(result);
            case Failure.Cancelled _,
                    Failure.DeadlinePassed _,
                    Failure.MayHaveRun _,
                    Failure.ArgumentsTooLarge _,
                    Failure.ActorDied _,
                    Failure.ActorUnavailable _ -> false;
            case Failure.GroupGone(GroupId group, String _) ->
                world.isOver(group); // the task could run only in that group
        };
        if (!allowed) throw new IllegalStateException("TASK-8: " + what + " is lost without reason: " + failure);
    }

    /** Whether a result depends on child tasks. If so, a rerun may fail, because children count their own attempts. */
    private static boolean dependsOnChildren(SimResult result) {
        return !result.script.children().isEmpty() || result.arguments.stream().anyMatch(SimChecks::dependsOnChildren);
    }

    /** Whether an argument has another owner. If so, the task may inherit a failure from that argument's recovery. */
    private static boolean hasForeignArgument(SimResult result) {
        return result.arguments.stream().anyMatch(argument -> !argument.owner().equals(result.owner()));
    }

    private boolean isJustified(Failure.CopyLost lost) {
        SimProcess owner = processes.get(lost.ref().owner());
        SimResult result =
                owner == null ? null : owner.tasks().results().get(lost.ref().run());
        if (result == null || deathsOrCrashes() == 0) return false;
        return switch (lost.why()) {
            case NO_TASK -> result.isCall() || result.freed;
            case AT_MOST_ONCE -> result.maxRetries == 0;
            case RETRIES_EXHAUSTED, LINEAGE_DROPPED, ARGUMENT_GONE, UNREACHABLE -> true;
            case DIVERGED -> false; // every run of a script submits the same tasks
        };
    }

    private long deathsOrCrashes() {
        return control.deaths()
                + processes.values().stream()
                        .filter(process -> !process.isAlive())
                        .count();
    }

    /** Checks that a read gave the right value or a justified loss. */
    void wasRead(SimResult result, Outcome outcome) {
        if (outcome instanceof Outcome.Failed(Failure failure)) {
            if (!(result.outcome() instanceof Outcome.Failed)) checkLoss(result, failure);
        } else if (world.valueOf(outcome) != result.expected()) {
            throw new IllegalStateException(result + " was read as a wrong value");
        }
    }

    void checkInside(SimResult holder, RefKey inside, Script child, Outcome outcome) {
        switch (outcome) {
            case Outcome.Inline _, Outcome.Stored _ -> {
                List<Long> arguments =
                        holder.arguments.stream().map(SimResult::expected).toList();
                if (world.valueOf(outcome) != child.result(holder.script.forwarded(arguments))) {
                    throw new IllegalStateException(inside + " has a wrong value");
                }
            }
            case Outcome.Failed(Failure.OwnerDied _) -> {
                if (!control.isDead(inside.owner()))
                    throw new IllegalStateException(inside + " is OWNER_DIED and its owner lives");
            }
            case Outcome.Failed(Failure.Freed _) ->
                throw new IllegalStateException("REF-5: " + inside + " in " + holder + " is freed");
            case Outcome.Failed(Failure failure) -> checkLoss(holder, failure);
        }
    }

    private void checkFailure(SimResult result, Failure failure) {
        if (result.isRouted()) {
            if (mayFailOnRoute(result, failure)) return;
            throw new IllegalStateException("CALL-8: " + result + " failed without reason: " + failure);
        }
        boolean inherited = result.arguments.stream().anyMatch(argument -> argument.outcome() instanceof Outcome.Failed)
                || dependsOnChildren(result);
        boolean allowed = inherited
                || switch (failure) {
                    case Failure.Cancelled() -> result.cancelled;
                    case Failure.DeadlinePassed() -> result.deadlineNanos != Long.MAX_VALUE;
                    case Failure.Application _ ->
                        result.script.failures() > (result.isCall() ? 0 : 1)
                                || hasForeignArgument(
                                        result); // the task that brought the ref may fail when it runs again
                    case Failure.RetriesExhausted(int attempts, var _, var _) ->
                        attempts > result.maxRetries || hasForeignArgument(result);
                    case Failure.MayHaveRun _ -> result.maxRetries == 0;
                    case Failure.Infeasible _, Failure.OverQuota _ -> true;
                    case Failure.ArgumentsTooLarge _, Failure.Poisonous _, Failure.OutOfMemory _ -> false;
                    case Failure.CopyLost lost ->
                        (result.isCall()
                                        && (lost.why() == Why.UNREACHABLE
                                                || lost.ref().equals(result.ref)))
                                || (hasForeignArgument(result) && isJustified(lost));
                    case Failure.OwnerDied(RefKey ref) ->
                        control.isDead(ref.owner()); // only the dead owner could recompute the value
                    case Failure.Freed _, Failure.JobEnded _ -> false;
                    case Failure.ActorDied died ->
                        result.isCall() && (died.mayHaveRun() || result.starts == 0) && world.isOver(died.actor());
                    case Failure.ActorUnavailable(ActorId _, ProcessId last) ->
                        result.isCall()
                                && control.isDead(last)
                                && result.hosts.stream().filter(control::isDead).count() > result.maxRetries;
                    case Failure.GroupGone(GroupId group, String _) ->
                        result.target instanceof Shape.InBundle
                                || world.isOver(group); // an argument could be recomputed only in that group
                };
        if (!allowed) throw new IllegalStateException(result + " failed without reason: " + failure);
    }

    /** Checks that all work has ended and all values are freed after the faults have stopped (LIV-1, REF-4). */
    void checkEnd() {
        if (!control.isAtRest())
            throw new IllegalStateException("REF-8: a death is not settled, or a process lacks news");
        for (SimProcess process : processes.values()) {
            if (!process.isAlive()) continue;
            for (SimResult result : process.tasks().results().values()) {
                if (result.outcome() == null)
                    throw new IllegalStateException("LIV-1: " + result + " never ended: " + processes.values());
            }
            if (process.reader().open() > 0)
                throw new IllegalStateException("LIV-1: " + process.self() + " waits for a value");
            if (!process.kept().isEmpty())
                throw new IllegalStateException("REF-4: " + process.self() + " keeps the bytes of " + process.kept());
            if (!process.core().isQuiet())
                throw new IllegalStateException(
                        "LIV-1: " + process.self() + " has not come to rest: " + process.core());
        }
    }
}
