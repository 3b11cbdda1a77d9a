package io.mobula.core.host;

import io.mobula.core.InvariantViolation;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.host.HostedTask.State;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.Refused.Reason;
import org.jspecify.annotations.Nullable;

/** Starts the next actors, bundles, tasks and calls of a host when there are resources for them, and lends the CPU of bodies that wait. */
final class StartScheduler {
    private final HostTasks host;
    private final ResourcePool node;
    private final Bundles bundles;
    private final LoadTracker loadTracker;
    private final HostEffects out;
    /** Number of running task bodies, including those whose owner has died. */
    private int running;

    /** The actors on this host. Set once after construction, because {@link Actors} needs this object too. */
    private @Nullable Actors actors;

    StartScheduler(HostTasks host, ResourcePool node, Bundles bundles, LoadTracker loadTracker, HostEffects out) {
        this.host = host;
        this.node = node;
        this.bundles = bundles;
        this.loadTracker = loadTracker;
        this.out = out;
    }

    void setActors(Actors actors) {
        this.actors = actors;
    }

    private Actors actors() {
        Actors present = actors;
        if (present == null) throw new IllegalStateException("setActors has not been called");
        return present;
    }

    int running() {
        return running;
    }

    /** Called when the task has its arguments: starts it or puts it into its queue. */
    void ready(HostedTask task) {
        if (task.state != State.FETCHING) return;
        if (task.shape instanceof TaskShape shape && host.failBeyondQuota(task, shape)) return;
        task.become(State.READY);
        switch (task.shape) {
            case TaskShape shape -> {
                if (shape.isCrowdedOut()) {
                    host.sendBack(task, Reason.NO_CREDIT);
                    return;
                }
                if (shape.ready.isEmpty() && shape.pool.taskQueue.isEmpty() && shape.hasRoom()) {
                    shape.pool.taskQueue.started(shape);
                    start(task, shape);
                    return;
                }
                boolean first = shape.ready.isEmpty();
                shape.ready.add(task);
                if (first) shape.pool.taskQueue.add(shape);
                startNext(shape.pool);
            }
            case CallShape shape -> {
                shape.lane.offer(shape);
                if (shape.actor.state == HostedActor.State.ALIVE) startCalls(shape.lane);
            }
            case UnavailableShape _ -> throw new InvariantViolation("TASK-3", task + " was accepted without resources");
        }
    }

    private void start(HostedTask task, TaskShape shape) {
        shape.take();
        if (shape.gpuUnits > 0) task.devices = shape.pool.gpus.take(shape.gpuUnits);
        task.become(State.RUNNING);
        running++;
        out.shell().start(task);
    }

    /** Starts as many calls as the concurrency group allows. Call it only for a living actor. */
    void startCalls(ConcurrencyGroup lane) {
        for (HostedTask task; (task = lane.next()) != null; ) {
            HostedActor actor = task.actor;
            if (actor == null) throw new InvariantViolation("CALL-1", task + " is a call without an actor");
            task.become(State.RUNNING);
            actor.bodies++;
            actors().updateLentCpu(actor);
            out.shell().start(task);
        }
    }

    /** Starts waiting actors and bundles, then tasks in the order of their jobs' turns, until nothing more fits. */
    void startNext(ResourcePool pool) {
        boolean admitted = false;
        for (LongTermHolder holder; (holder = pool.admit()) != null; ) {
            admitted = true;
            switch (holder) {
                case HostedActor actor -> actors().admitted(actor);
                case HostedBundle bundle -> bundles.admitted(bundle);
            }
        }
        if (admitted) crowdOut(pool);
        for (HostedTask task; (task = pool.taskQueue.next()) != null; )
            if (task.shape instanceof TaskShape shape) start(task, shape);
    }

    /** Returns tasks to their owners that would have to wait until an actor or a bundle leaves. They may run on another node. */
    void crowdOut(ResourcePool pool) {
        for (TaskShape shape : pool.taskQueue.shapes())
            if (shape.isCrowdedOut()) for (HostedTask task : shape.ready.all()) host.sendBack(task, Reason.NO_CREDIT);
    }

    /** Starts what fits into the freed resources. If the bundle was withdrawn, they go to the node. */
    void resourcesFreed(ResourcePool pool, @Nullable HostedBundle bundle) {
        startNext(pool);
        if (bundle == null) return;
        boolean more = bundles.returnFreeCpu(bundle);
        if (bundles.settle(bundle) || more) startNext(node);
    }

    /** Frees the resources of a task whose body has ended. */
    void ended(HostedTask task, long runNanos) {
        resumed(task);
        if (!(task.shape instanceof TaskShape shape)) return;
        shape.give();
        if (shape.gpuUnits > 0 && !task.outlives) shape.pool.gpus.give(task.devices);
        running--;
        shape.ran(runNanos);
    }

    /** Keeps the devices of a body that is treated as ended although it still runs. */
    void outlives(HostedTask task) {
        task.outlives = true;
        if (task.actor != null) task.actor.deviceUsers++;
    }

    /** Frees the devices of such a body when it has ended at last. */
    void outlived(HostedTask task) {
        task.outlives = false;
        if (task.actor != null) actors().deviceUserEnded(task.actor);
        if (!(task.shape instanceof TaskShape shape) || shape.gpuUnits == 0) return;
        shape.pool.gpus.give(task.devices);
        resourcesFreed(shape.pool, shape.bundle);
    }

    void bundleProcessEnded(BundleReserved process) {
        if (bundles.processEnded(process)) startNext(node);
    }

    /** Starts the next task or call after a body has ended and was answered. */
    void next(HostedTask task) {
        switch (task.shape) {
            case TaskShape shape -> resourcesFreed(shape.pool, shape.bundle);
            case CallShape shape -> {
                if (task.returned) shape.actor.returned--;
                else shape.lane.running--;
                actors().bodyEnded(shape.actor);
                if (shape.actor.state == HostedActor.State.ALIVE) startCalls(shape.lane);
            }
            case UnavailableShape _ -> {}
        }
    }

    /** Called when an asynchronous call's method has returned its stage. */
    void stageReturned(HostedTask task) {
        if (task.returned || (task.state != State.RUNNING && task.state != State.ABANDONED)) return;
        if (!(task.shape instanceof CallShape shape)) return;
        task.returned = true;
        shape.actor.returned++;
        actors().updateLentCpu(shape.actor);
        shape.lane.running--;
        if (shape.actor.state == HostedActor.State.ALIVE) startCalls(shape.lane);
    }

    /** Returns the last waiting tasks of the shape to their owner. */
    void recall(TaskShape shape, int count) {
        for (int i = 0; i < count; i++) {
            HostedTask last = shape.ready.pollLast();
            if (last == null) return;
            if (shape.ready.isEmpty()) shape.pool.taskQueue.remove(shape);
            last.become(State.FETCHING); // it has left its queue already
            host.sendBack(last, Reason.RECALLED);
        }
    }

    /** Removes a task or call that has not started from its queue. */
    void leave(HostedTask task) {
        switch (task.shape) {
            case TaskShape shape -> {
                if (task.state != State.READY) return;
                shape.ready.remove(task);
                if (shape.ready.isEmpty()) shape.pool.taskQueue.remove(shape); // or the shape would be queued twice
            }
            case CallShape shape -> {
                boolean first = shape.waiting.peek() == task;
                shape.waiting.remove(task);
                if (!first) return;
                shape.lane.offer(shape);
                if (shape.actor.state == HostedActor.State.ALIVE) startCalls(shape.lane);
            }
            case UnavailableShape _ -> {}
        }
    }

    /**
     * Starts the wanted task with the CPU of the body that waits for it, so that few tasks of a tree wait at a time (TASK-10). The body lends its place in the window like any
     * other waiting body.
     */
    void startWithLentCpu(HostedTask waiting, HostedTask wanted) {
        boolean ready = wanted.state == State.READY
                && waiting.state == State.RUNNING
                && !waiting.blocked
                && waiting.shape instanceof TaskShape lender
                && wanted.shape instanceof TaskShape taker
                && lender.coversCpu(taker);
        if (ready) {
            leave(wanted);
            waiting.blocked = true;
            TaskShape lender = (TaskShape) waiting.shape;
            lend(waiting, lender);
            start(wanted, (TaskShape) wanted.shape);
            adjustLentCredits(lender);
        } else if (wanted.state == State.RUNNING) {
            blocked(waiting); // perhaps no thread has taken it yet
        }
    }

    private void lend(HostedTask task, TaskShape shape) {
        shape.lendCpu();
        shape.blocked++;
        if (task.state == State.RUNNING)
            loadTracker.lent(shape.ownersLoad, shape.load); // the load of a dead owner is not counted
    }

    /** Lends the CPU of a body that waits for other tasks. */
    void blocked(HostedTask task) {
        if (task.blocked || (task.state != State.RUNNING && task.state != State.ABANDONED)) return;
        task.blocked = true;
        switch (task.shape) {
            case TaskShape shape -> {
                lend(task, shape);
                adjustLentCredits(shape);
                resourcesFreed(shape.pool, shape.bundle);
            }
            case CallShape shape -> {
                shape.actor.blocked++;
                actors().updateLentCpu(shape.actor);
            }
            case UnavailableShape _ -> {}
        }
    }

    /** Gives a body that continues its CPU back, even if this exceeds the capacity. */
    void resumed(HostedTask task) {
        if (!task.blocked) return;
        task.blocked = false;
        switch (task.shape) {
            case TaskShape shape -> {
                shape.resumeCpu();
                shape.blocked--;
                if (task.state == State.RUNNING) loadTracker.tookBack(shape.ownersLoad, shape.load);
                adjustLentCredits(shape);
                if (shape.bundle != null) bundles.returnFreeCpu(shape.bundle);
            }
            case CallShape shape -> {
                shape.actor.blocked--;
                actors().updateLentCpu(shape.actor);
            }
            case UnavailableShape _ -> {}
        }
    }

    void adjustLentCredits(TaskShape shape) {
        if (shape.blocked > 0) host.notices.freeCredits(shape);
        grant(shape, shape.adjustLentCredits());
    }

    /** Adjusts the owner's credits so that resources stay busy while answers travel. */
    void adjustWindow(TaskShape shape) {
        grant(shape, shape.adjustWindow());
    }

    /** @param change below 0 revokes credits */
    private void grant(TaskShape shape, int change) {
        if (change > 0) out.send(shape.owner, new Message.Grant(shape.number, change));
        else if (change < 0) out.send(shape.owner, new Message.Revoke(shape.number, -change));
    }
}
