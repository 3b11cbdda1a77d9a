package io.mobula.core.host;

import io.mobula.core.InvariantViolation;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.host.HostedTask.State;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.Refused.Reason;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.share.Allowances;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that a process runs, for other processes and for itself. Drops duplicates, has arguments fetched, assigns resources, and keeps each result until its owner acknowledges it (TASK-1 …
 * TASK-7).
 *
 * <p>Jobs with ready tasks take turns, so a long queue of one job does not starve another.
 *
 * <p>Confined: one thread at a time. Never blocks.
 */
public final class HostTasks {
    private final TreeMap<ProcessId, HostedOwner> owners = new TreeMap<>();
    private final ProcessId self;
    private final ResourcePool node;
    private final Bundles bundles;
    private final StartScheduler scheduler;
    private final Actors actors;
    private final LoadTracker loadTracker = new LoadTracker();
    final LoadNotices notices;
    private final ArgumentFetches arguments;
    private final HostAnswers answers;
    private final HostReports reports;
    private final HostEffects out;
    /** Resources borrowed from the node. Null if this process owns all its resources. */
    private final @Nullable BorrowedResources borrowed;

    private boolean draining;
    /** Number of bodies that still run although their owner has died. */
    private int abandoned;

    /**
     * The identity and the resources of a host.
     *
     * @param argumentBytes maximum size of stored arguments in the object store at once
     * @param capacityMode whether this process shares the capacity with others
     */
    public record Settings(ProcessId self, Demand capacity, long argumentBytes, CapacityMode capacityMode) {}

    public HostTasks(Settings settings, HostEffects out) {
        this.self = settings.self();
        this.node = new ResourcePool(settings.capacity());
        this.arguments = new ArgumentFetches(settings.argumentBytes(), out);
        this.bundles = new Bundles(node, out);
        this.notices = new LoadNotices(owners, loadTracker, out);
        this.scheduler = new StartScheduler(this, node, bundles, loadTracker, out);
        this.actors = new Actors(this, scheduler, node, bundles, out);
        scheduler.setActors(actors);
        this.answers = new HostAnswers(this, scheduler, out);
        this.reports = new HostReports(this, owners.values(), node, bundles, actors);
        this.out = out;
        CapacityMode mode = settings.capacityMode();
        this.borrowed = mode == CapacityMode.OWN ? null : new BorrowedResources(node, mode, out);
    }

    public void handle(HostEvent event) {
        apply(event);
        if (borrowed != null) borrowed.settle();
    }

    private void apply(HostEvent event) {
        switch (event) {
            case HostEvent.Declared(ProcessId owner, Message.Declare declare) ->
                owner(owner).shapes.declared(declare);
            case HostEvent.Bound(ProcessId caller, Message.Bind bind) ->
                owner(caller).shapes.bound(bind, actors.find(bind.actor(), bind.epoch()));
            case HostEvent.PushArrived(ProcessId owner, Message.Push push, long nowNanos) ->
                pushArrived(owner, push, nowNanos);
            case HostEvent.CancelArrived(ProcessId owner, Message.Cancel cancel) -> cancelArrived(owner, cancel);
            case HostEvent.AckArrived(ProcessId owner, Message.ResultAck ack) -> answers.ackArrived(owner, ack);
            case HostEvent.TakenArrived(ProcessId owner, Message.Taken taken) -> takenArrived(owner, taken);
            case HostEvent.Emitted(HostedTask task, long index, Outcome outcome) ->
                answers.emitted(task, index, outcome);
            case HostEvent.ArgumentsReady(HostedTask task) -> {
                if (task.state == State.GONE)
                    out.shell().forget(task); // a repeated event: releases what was fetched since
                else scheduler.ready(task);
            }
            case HostEvent.ArgumentsFailed(HostedTask task, Failure failure) -> {
                if (task.state == State.FETCHING) answers.answerWaiting(task, failure);
            }
            case HostEvent.ArgumentsMissed(HostedTask task, List<Dependency> missed) -> argumentsMissed(task, missed);
            case HostEvent.BodyEnded(HostedTask task, Outcome outcome, long runNanos) ->
                answers.bodyEnded(task, outcome, runNanos);
            case HostEvent.StageReturned(HostedTask task) -> scheduler.stageReturned(task);
            case HostEvent.AnswerCleared(HostedTask task, List<Message.CarriedBorrow> kept) ->
                answers.answerCleared(task, kept);
            case HostEvent.ChildAwaited(HostedTask waiting, long wanted) -> childAwaited(waiting, wanted);
            case HostEvent.BodyBlocked(HostedTask task) -> {
                scheduler.blocked(task);
                if (task.blocked) arguments.lendRoom(task);
            }
            case HostEvent.BodyResumed(HostedTask task) -> {
                if (task.blocked) arguments.takeRoomBack(task);
                scheduler.resumed(task);
            }
            case HostEvent.BodyOverdue(HostedTask task) -> answers.bodyOverdue(task);
            case HostEvent.RecallArrived(ProcessId owner, Message.Recall recall) -> recalled(owner, recall);
            case HostEvent.OwnerDied(ProcessId owner) -> ownerDied(owner);
            case HostEvent.JobOver(ProcessId job) ->
                owners.values().forEach(owner -> owner.shapes.forget(shape -> shape.isOf(job)));
            case HostEvent.ActorAssigned(ActorSpec spec, int epoch) -> {
                actors.assigned(spec, epoch);
                if (draining) actors.moveAway();
            }
            case HostEvent.ActorWithdrawn(ActorId actor, int before, Failure why) ->
                actors.withdrawn(actor, before, why);
            case HostEvent.ActorMade(HostedActor actor) -> {
                actors.made(actor);
                if (draining) actors.moveAway();
            }
            case HostEvent.ActorFailed(HostedActor actor, ActorEnd end, String detail, Opaque failure) ->
                actors.failed(actor, end, detail, failure);
            case HostEvent.ActorLost(HostedActor actor, String why) -> actors.lost(actor, why);
            case HostEvent.MakingOverdue(HostedActor actor) -> actors.makingOverdue(actor);
            case HostEvent.ActorsEnd() -> actors.endAll();
            case HostEvent.ActorExits(HostedActor actor) -> actors.exits(actor);
            case HostEvent.ActorMoves(HostedActor actor) -> actors.moves(actor);
            case HostEvent.ActorDropped(HostedActor actor) -> actors.deviceUserEnded(actor);
            case HostEvent.BundleProcessStarted(var process) -> bundles.processStarted(process);
            case HostEvent.BundleProcessEnded(var process) -> scheduler.bundleProcessEnded(process);
            case HostEvent.BundleAssigned assigned -> {
                bundles.assigned(assigned);
                scheduler.startNext(node);
            }
            case HostEvent.BundleWithdrawn(BundleId bundle, int before) -> bundleWithdrawn(bundle, before);
            case HostEvent.GroupRemoved(GroupId group) ->
                bundles.of(group).forEach(bundle -> bundleWithdrawn(bundle, Integer.MAX_VALUE));
            case HostEvent.Question question -> reports.answer(question);
            case HostEvent.Lent(Demand units) -> {
                if (borrowed == null)
                    throw new InvariantViolation("RES-2", self + " owns its resources, but was lent " + units);
                borrowed.lent(units);
                scheduler.startNext(node);
            }
            case HostEvent.WantedBack(Demand units) -> {
                if (borrowed != null) borrowed.wantedBack(units);
            }
            case HostEvent.Allowed(Allowances allowances) -> allowed(allowances);
            case HostEvent.DrainStarted() -> drain();
            case HostEvent.DrainEnded() -> draining = false;
        }
    }

    private void allowed(Allowances allowances) {
        node.allowances.set(allowances);
        for (TaskShape shape : node.taskQueue.shapes())
            if (node.allowances.refusal(shape) != null)
                for (HostedTask task : shape.ready.all()) failBeyondQuota(task, shape);
        scheduler.startNext(node);
    }

    /** Fails a waiting task that needs more than its project's whole quota, and returns whether it did. */
    boolean failBeyondQuota(HostedTask task, TaskShape shape) {
        Failure refusal = shape.pool.allowances.refusal(shape);
        if (refusal != null) answers.answerWaiting(task, refusal);
        return refusal != null;
    }

    /** Returns all tasks that have not started to their owners, which choose another node, and moves the actors away. */
    private void drain() {
        draining = true;
        arguments.pause();
        for (HostedOwner owner : owners.values()) {
            owner.tasks.inOrder().forEach(task -> {
                boolean waits = task.state == State.FETCHING || task.state == State.READY;
                if (waits && task.shape instanceof TaskShape) sendBack(task, Reason.DRAINING);
            });
        }
        arguments.resume();
        actors.moveAway();
    }

    ProcessId self() {
        return self;
    }

    private HostedOwner owner(ProcessId id) {
        return owners.computeIfAbsent(id, _ -> new HostedOwner(new HostedShapes(id, node, bundles)));
    }

    private void pushArrived(ProcessId id, Message.Push push, long nowNanos) {
        HostedOwner owner = owners.get(id);
        HostShape shape = owner == null ? null : owner.shapes.of(push.shape());
        if (owner == null || shape == null)
            throw new InvariantViolation("TASK-1", id + " pushed shape " + push.shape() + " before declaring it");
        HostedTask known = owner.tasks.get(push.task());
        if (known != null && known.push.push() == push.push()) {
            // a repeated push: send the result again if there is one (TASK-2)
            if (known.state == State.HELD && known.result != null) out.send(id, known.result);
            return;
        }
        if (known != null)
            throw new InvariantViolation(
                    "TASK-2", known + " is open, but push " + push.push() + " came with the same task number");
        Reason refusal = refusal(shape);
        if (refusal != null) {
            out.refuse(id, push, refusal);
            return;
        }
        var task = new HostedTask(id, push, shape, nowNanos);
        owner.tasks.put(push.task(), task);
        shape.open++;
        if (shape instanceof TaskShape slots) {
            loadTracker.opened(slots.ownersLoad, slots.load);
            scheduler.adjustLentCredits(slots);
            if (owners.size() > 1) notices.tellAllIfMoved();
        } else if (shape instanceof CallShape call) {
            call.waiting.add(task);
        }
        if (!ArgumentFetches.areNeeded(push)) {
            scheduler.ready(task);
            return;
        }
        Failure impossible = arguments.fetch(task);
        if (impossible != null) answers.answerWaiting(task, impossible);
    }

    private void recalled(ProcessId id, Message.Recall recall) {
        HostedOwner owner = owners.get(id);
        TaskShape shape = owner == null ? null : owner.shapes.onNode(recall.shape());
        if (owner == null || shape == null) return;
        scheduler.recall(shape, recall.count());
        notices.tell(id, loadTracker.change(owner.shapes.load));
    }

    void closed(HostedTask task) {
        task.shape.open--;
        if (task.shape instanceof TaskShape shape) loadTracker.closed(shape.ownersLoad, shape.load);
    }

    private @Nullable Reason refusal(HostShape shape) {
        boolean here = switch (shape) {
            case UnavailableShape _ -> false;
            case CallShape call -> call.actor.accepts();
            case TaskShape _ -> true;
        };
        if (!here) return Reason.NOT_HERE;
        if (draining && shape instanceof TaskShape) return Reason.DRAINING;
        if (shape instanceof TaskShape slots && slots.isCrowdedOut()) return Reason.NO_CREDIT;
        return shape.open >= HostShape.MAX_WINDOW ? Reason.NO_CREDIT : null;
    }

    private void bundleWithdrawn(BundleId id, int before) {
        HostedBundle bundle = bundles.withdraw(id, before).orElse(null);
        if (bundle == null) return;
        for (HostedOwner owner : owners.values()) {
            owner.tasks.inOrder().forEach(task -> {
                if (!(task.shape instanceof TaskShape shape) || shape.bundle != bundle) return;
                if (task.state == State.FETCHING || task.state == State.READY) sendBack(task, Reason.NOT_HERE);
                else evict(task);
            });
        }
        owners.values().forEach(owner -> owner.shapes.forget(shape -> shape.bundle == bundle));
        scheduler.resourcesFreed(bundle.pool, bundle);
    }

    /** Returns a task that has not started to its owner, with the reason. */
    void sendBack(HostedTask task, Reason reason) {
        scheduler.leave(task);
        closed(task);
        remove(task);
        out.refuse(task.owner, task.push, reason);
        if (task.shape instanceof TaskShape shape) notices.freeCredits(shape);
    }

    /** Returns a task to its owner, which can recover the arguments. A call fails instead, because it would lose its place in the order of calls. */
    private void argumentsMissed(HostedTask task, List<Dependency> missed) {
        if (task.state != State.FETCHING) return;
        if (!(task.shape instanceof TaskShape shape)) {
            Dependency first = missed.getFirst();
            ProcessId at = first.outcome() instanceof Outcome.Stored stored
                    ? stored.at()
                    : first.ref().owner();
            answers.answerWaiting(task, new Failure.CopyLost(first.ref(), at, Failure.CopyLost.Why.UNREACHABLE));
            return;
        }
        closed(task);
        remove(task);
        notices.freeCredits(shape);
        out.missed(task.owner, task.push, missed.stream().map(Dependency::ref).toList());
    }

    /** Refuses further calls of this caller, because the actor accepts none. */
    void refuseFromNowOn(CallShape calls) {
        HostedOwner owner = owners.get(calls.owner);
        if (owner != null) owner.shapes.close(calls);
    }

    void interruptCalls(HostedActor actor) {
        for (HostedOwner owner : owners.values()) {
            owner.tasks.inOrder().forEach(task -> {
                if (task.actor == actor) evict(task);
            });
        }
    }

    private void evict(HostedTask task) {
        if (task.state != State.RUNNING) return;
        task.evicted = true;
        out.shell().interrupt(task);
    }

    private void cancelArrived(ProcessId id, Message.Cancel cancel) {
        HostedTask task = find(id, cancel.task(), cancel.push());
        if (task == null || task.cancelled) return;
        switch (task.state) {
            case FETCHING, READY -> {
                task.cancelled = true;
                answers.answerWaiting(task, new Failure.Cancelled());
            }
            case RUNNING -> {
                task.cancelled = true;
                if (cancel.alone()) task.spareChildren();
                out.shell().interrupt(task);
            }
            case ANSWERING, HELD, ABANDONED, GONE -> {} // its answer is on the way, or its owner has died
        }
    }

    /** Starts the task that a body waits for out of turn, if that task is ready here and the body's resources suffice. Otherwise the task runs as usual. */
    private void childAwaited(HostedTask waiting, long number) {
        HostedOwner own = owners.get(self);
        HostedTask wanted = own == null ? null : own.tasks.get(number);
        if (wanted == null) return;
        scheduler.startWithLentCpu(waiting, wanted);
        if (waiting.blocked) arguments.lendRoom(waiting);
    }

    private void takenArrived(ProcessId id, Message.Taken taken) {
        HostedTask task = find(id, taken.task(), taken.push());
        if (task != null && task.result == null) out.shell().taken(task, taken);
    }

    void remove(HostedTask task) {
        HostedOwner owner = owners.get(task.owner);
        if (owner != null) owner.tasks.remove(task.push.task());
        gone(task);
        arguments.fetchNext();
    }

    /** Removes a task of a dead owner after its body has ended. */
    void removeAbandoned(HostedTask task) {
        abandoned--;
        gone(task);
        arguments.fetchNext();
    }

    /** Ends the entry and frees the room of its arguments. Call {@code fetchNext} afterwards. */
    private void gone(HostedTask task) {
        task.become(State.GONE);
        out.shell().forget(task);
        arguments.release(task);
    }

    /** Ends all tasks of a dead owner without an answer. Running bodies are interrupted and hold their resources until they end. */
    private void ownerDied(ProcessId id) {
        HostedOwner owner = owners.remove(id);
        node.forget(id);
        if (owner == null) return;
        owner.shapes.dropWaiting();
        loadTracker.forget(owner.shapes.load);
        // The last first: the end of an interrupted call of a key must not give the turn to a later one (KEY-10).
        owner.tasks.inOrder().reversed().forEach(task -> {
            if (task.state == State.RUNNING) {
                task.become(State.ABANDONED);
                abandoned++;
                out.shell().interrupt(task);
                return;
            }
            if (task.result == null) out.closeOrphan(task);
            else if (task.result.outcome() instanceof Outcome.Stored) out.dropStored(task, task.result);
            gone(task);
        });
        arguments.fetchNext();
        scheduler.startNext(node);
        bundles.forEach(bundle -> scheduler.startNext(bundle.pool));
    }

    @Nullable
    HostedTask find(ProcessId id, long number, int push) {
        HostedOwner owner = owners.get(id);
        HostedTask task = owner == null ? null : owner.tasks.get(number);
        return task != null && task.push.push() == push ? task : null;
    }

    public int running() {
        return scheduler.running();
    }

    /** Number of tasks and calls of all owners that are not acknowledged yet. */
    public int open() {
        return owners.values().stream().mapToInt(owner -> owner.tasks.size()).sum();
    }

    /** The number of {@link #open} entries, plus the tasks that still run although their owner died. */
    int unfinished() {
        return open() + abandoned;
    }

    /** Checks RES-1: the resources in use are those of running bodies, living actors and reserved bundles. Without any of these, everything is free. */
    public void validate() {
        int counted = 0;
        for (HostedOwner owner : owners.values()) counted += owner.validate();
        if (LoadTracker.open(
                        owners.values().stream().map(owner -> owner.shapes.load).toList())
                != loadTracker.all())
            throw new InvariantViolation("RES-1", "the total load is not the sum of the owners' loads");
        if (owners.isEmpty() && abandoned == 0) arguments.validateIdle();
        node.validate();
        bundles.forEach(bundle -> bundle.pool.gpus.validate());
        int running = scheduler.running();
        if (counted > running || counted + abandoned < running)
            throw new InvariantViolation(
                    "RES-1", running + " running bodies were counted, but " + counted + " were found");
        actors.validate();
        if (running == 0 && actors.isEmpty() && !bundles.anyReserved() && !node.slots.isAllFree())
            throw new InvariantViolation("RES-1", "nothing runs, but some resources are not free");
    }

    @Override
    public String toString() {
        return open() + " hosted, " + scheduler.running() + " running, " + node + ", bundles " + bundles + ", actors "
                + actors;
    }
}
