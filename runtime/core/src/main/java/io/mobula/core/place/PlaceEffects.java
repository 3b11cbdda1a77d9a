package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;

/** Orders from {@link Placer} to the process around it. */
public interface PlaceEffects {
    /** Takes the orders that concern no other part of the core. */
    PlaceShell shell();

    /** Sends the shape to the host, before the first task of the shape is assigned to it. */
    void declare(ProcessId host, Shape shape);

    /** Asks the host to send back pushes that have not started. */
    void recall(ProcessId host, int shape, int count);

    /** Queues the tasks of the shape again that were pushed to an unreachable host, as far as they may run twice. */
    void moveAway(ProcessId host, int shape);

    /** Asks a node to start an executor for the job. */
    void startExecutor(ProcessId node, ProcessId job);

    /** Asks a new executor to load its job's code, and to answer when it has. */
    void prepare(ProcessId executor);

    void assign(OwnedTask task, ProcessId host);

    void unplaceable(OwnedTask task, Failure failure);
}
