package io.mobula.core.place;

import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.waiting.QueuedTasks;
import java.util.List;
import java.util.function.Consumer;

/** An event for the placer. */
public sealed interface PlaceEvent {
    record Queued(OwnedTask task) implements PlaceEvent {}

    /** A queued task has ended and needs no placement. */
    record Withdrawn(OwnedTask task) implements PlaceEvent {}

    /** The task should run on this host if it still waits and the host has room, even without a credit. */
    record WantedAt(OwnedTask task, ProcessId host) implements PlaceEvent {}

    /** Credits are free again: pushes were answered, their host died, or the credit was used for a task that had ended. */
    record CreditsReturned(ProcessId host, int shape, int count) implements PlaceEvent {}

    record WindowChanged(ProcessId host, int shape, int credits) implements PlaceEvent {}

    record Viewed(ClusterView view) implements PlaceEvent {}

    /** A new executor can begin tasks at once. */
    record Prepared(ProcessId host) implements PlaceEvent {}

    /** The location of an actor that uses resources of a node. Outdated records are ignored. */
    record ActorLearned(ActorRecord actor) implements PlaceEvent {}

    /** The locations of a group's bundles. Outdated records are ignored. */
    record GroupLearned(GroupRecord group) implements PlaceEvent {}

    /** The bundle is not where the group's record says; a newer record is on its way. Comes before the returned task is queued again. */
    record BundleBounced(BundleId bundle) implements PlaceEvent {}

    /** The host has no room for the shape, or was asked to send some tasks back. Comes before the returned task is queued again. */
    record Crowded(ProcessId host, int shape) implements PlaceEvent {}

    /** The load that other owners have put on the host. */
    record LoadReported(ProcessId host, int thousandths) implements PlaceEvent {}

    /** Asks why tasks of this shape wait. */
    record WaitReasonsAsked(Shape shape, Consumer<List<String>> answer) implements PlaceEvent {}

    /** This process cannot reach the host, but the cluster considers it alive. Tasks sent there may run, and their results may still arrive. */
    record OutOfReach(ProcessId host) implements PlaceEvent {}

    /** The host can be reached again. */
    record Reached(ProcessId host) implements PlaceEvent {}

    /** Asks for the tasks that have not ended, grouped by shape. */
    record QueuesAsked(Consumer<List<QueuedTasks>> answer) implements PlaceEvent {}

    /** The host has died and accepts no more tasks. */
    record HostDied(ProcessId host) implements PlaceEvent {}

    /** The job has ended, so no more of its tasks are submitted here. */
    record JobOver(ProcessId job) implements PlaceEvent {}

    record GraceChecked(long nowNanos) implements PlaceEvent {}
}
