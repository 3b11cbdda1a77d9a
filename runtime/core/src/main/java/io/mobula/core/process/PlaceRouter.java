package io.mobula.core.process;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.place.PlaceEffects;

/** Turns the orders of {@link io.mobula.core.place.Placer} into events for owned tasks, and into messages. */
final class PlaceRouter extends Router implements PlaceEffects {
    PlaceRouter(ProcessCore core, ProcessEffects effects) {
        super(core, effects);
    }

    @Override
    public void declare(ProcessId host, Shape shape) {
        core.send(host, new Message.Declare(shape.number(), shape.demand(), shape.bundle(), shape.share()));
    }

    @Override
    public void recall(ProcessId host, int shape, int count) {
        core.send(host, new Message.Recall(shape, count));
    }

    @Override
    public void moveAway(ProcessId host, int shape) {
        core.tasks.tellAll(new TaskEvent.HostOutOfReach(host, shape));
    }

    @Override
    public void startExecutor(ProcessId node, ProcessId job) {
        core.send(node, new Message.StartExecutor(job));
    }

    @Override
    public void prepare(ProcessId executor) {
        core.send(executor, new Message.Prepare());
    }

    @Override
    public void assign(OwnedTask task, ProcessId host) {
        core.tasks.of(task.number).accept(new TaskEvent.Assigned(task, host));
    }

    @Override
    public void unplaceable(OwnedTask task, Failure failure) {
        core.tasks.of(task.number).accept(new TaskEvent.Unplaceable(task, failure));
    }
}
