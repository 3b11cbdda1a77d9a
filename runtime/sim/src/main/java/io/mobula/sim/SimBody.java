package io.mobula.sim;

import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Script} of one task on a simulated host. It lends its CPU while it waits for its children. */
final class SimBody {
    private final SimProcess process;
    private final HostedTask task;
    private final Script script;
    private final List<SimResult> children = new ArrayList<>();
    /** The producer of the stream's elements; null until the body starts to emit. */
    private @Nullable SimStreamProducer emission;

    /** The last reported progress of the stream's consumer. */
    private Message.Taken known;

    /** The state of the called actor; null unless this is a call to a restorable actor. */
    private final @Nullable SimRestorable restorable;

    /** Whether the call counts as running, and so delays snapshots. */
    boolean isCounted;
    /** The time at which the call's answer began to wait for a snapshot. */
    long heldSince;

    private boolean blocked;
    private boolean interrupted;
    private boolean ended;

    SimBody(SimProcess process, HostedTask task, Message.Taken known) {
        this.known = known;
        this.process = process;
        this.task = task;
        this.script = (Script) task.push.work();
        this.restorable = SimActorInstance.restorable(task);
    }

    HostedTask task() {
        return task;
    }

    boolean isStream() {
        return script.elements() > 0;
    }

    boolean hasEnded() {
        return ended;
    }

    void begin() {
        if (ended) return;
        if (restorable == null) {
            run();
            return;
        }
        Optional<Outcome> before = restorable.answered(task);
        if (before.isEmpty()) {
            restorable.begins(this, this::run);
            return;
        }
        ended = true;
        answer(before.get());
    }

    private void run() {
        SimResult call = process.world.resultOf(task);
        if (task.actor != null && call.exits) process.core().host().accept(new HostEvent.ActorExits(task.actor));
        if (task.actor != null && call.moves) {
            process.reached(SimProbes.MOVED_BY_CALL);
            process.core().host().accept(new HostEvent.ActorMoves(task.actor));
        }
        List<SimResult> forwarded = script.forwarded(process.arguments(task));
        for (Script child : script.children()) {
            TaskId id = task.push.id().child(children.size(), child.seed());
            children.add(process.tasks().submitChild(id, child, forwarded));
        }
        if (children.isEmpty()) {
            read();
            return;
        }
        blocked = true;
        waits();
        for (SimResult child : children) child.onEnd(this::childEnded);
    }

    private void childEnded() {
        if (ended || !blocked || children.stream().anyMatch(child -> child.outcome() == null)) return;
        blocked = false;
        goesOn(this::read);
    }

    private void waits() {
        process.core().host().accept(new HostEvent.BodyBlocked(task));
        if (restorable != null) restorable.rests(this);
    }

    private void goesOn(Runnable then) {
        Runnable resumed = () -> {
            process.core().host().accept(new HostEvent.BodyResumed(task));
            then.run();
        };
        if (restorable == null) resumed.run();
        else restorable.goesOn(this, resumed);
    }

    private void read() {
        List<RefKey> inside = task.push.dependencies().isEmpty()
                ? task.push.refs()
                : task.push.dependencies().stream()
                        .flatMap(dependency -> dependency.outcome().refsInside().stream())
                        .toList();
        if (script.refs() != Script.Refs.READS
                || inside.isEmpty()
                || process.tasks().hasFreed(inside.getFirst())) {
            emit();
            return;
        }
        waits();
        process.reader().look(inside.getFirst(), this::seen);
    }

    private void seen(Outcome outcome) {
        if (!ended) goesOn(() -> hasSeen(outcome));
    }

    private void hasSeen(Outcome outcome) {
        if (!(outcome instanceof Outcome.Failed(Failure.OwnerDied _))) {
            emit();
            return;
        }
        process.reached(SimProbes.FAILED_BY_OWNER_DEATH);
        end(outcome);
    }

    private void emit() {
        if (script.elements() == 0) {
            work();
            return;
        }
        var started = new SimStreamProducer(process, task, script, returned(), () -> {
            if (!ended) work();
        });
        emission = started;
        if (interrupted) started.stop();
        started.begin(known);
    }

    void taken(Message.Taken news) {
        known = news;
        if (emission != null) emission.taken(news);
    }

    private void work() {
        if (task.actor != null && script.seed() % 4 == 0)
            process.later(script.runNanos() / 2, "stage of " + task, () -> {
                process.core().host().accept(new HostEvent.StageReturned(task));
                if (restorable != null) restorable.rests(this);
            });
        process.later(script.runNanos(), "body of " + task + " ends", () -> {
            if (!ended) end(result());
        });
    }

    /** Cancels the body after a short delay. One script in three ignores the interrupt and runs on. */
    void interrupt() {
        interrupted = true;
        if (emission != null) emission.stop();
        if (task.actor != null && SimRoute.leadsTo(task.actor) && task.actor.isWithdrawn()) handBack();
        if (script.seed() % 3 == 0) return;
        process.later(50_000, "body of " + task + " is interrupted", () -> {
            if (!ended) end(new Outcome.Failed(new Failure.Cancelled()));
        });
    }

    /** Lets the caller repeat the call in the next life. */
    void handBack() {
        if (ended) return;
        if (emission != null) emission.stop();
        process.reached(SimProbes.HANDED_BACK);
        process.world.resultOf(task).handedBack++;
        end(new Outcome.Failed(new Failure.MayHaveRun(process.self(), "its life has ended")));
    }

    private Outcome result() {
        if (emission != null && emission.isCut()) return new Outcome.Failed(new Failure.Cancelled());
        for (SimResult child : children) if (child.outcome() instanceof Outcome.Failed failed) return failed;
        if (task.push.attempt() <= script.failures()) {
            return new Outcome.Failed(new Failure.Application(new SimValue(script.seed()), List.of("sim.Failure")));
        }
        var arguments = new ArrayList<Long>();
        for (Dependency dependency : task.push.dependencies()) arguments.add(process.valueOf(dependency.outcome()));
        long number = script.result(arguments);
        return script.isLarge(task.push.attempt())
                ? process.store(task, number, returned())
                : new Outcome.Inline(new SimValue(number), returned());
    }

    private List<RefKey> returned() {
        if (script.refs() != Script.Refs.RETURNS) return List.of();
        children.forEach(process.tasks()::escape);
        return children.stream().map(child -> child.ref).toList();
    }

    private void end(Outcome outcome) {
        ended = true;
        if (restorable == null) answer(outcome);
        else restorable.ended(this, outcome);
    }

    void answer(Outcome outcome) {
        process.world.checks().gpus.ended(task);
        process.core().host().accept(new HostEvent.BodyEnded(task, outcome, script.runNanos()));
    }

    /** Releases the children's refs after the host has forgotten the task. */
    void forgotten() {
        children.forEach(process.tasks()::drop);
        children.clear();
    }
}
