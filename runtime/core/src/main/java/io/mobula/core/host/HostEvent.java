package io.mobula.core.host;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.CarriedBorrow;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.UsageReport;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Events for the tasks, actors and bundles of a host. */
public sealed interface HostEvent {
    record Declared(ProcessId owner, Message.Declare declare) implements HostEvent {}

    record Bound(ProcessId caller, Message.Bind bind) implements HostEvent {}

    /**
     * An owner has sent a task or a call.
     *
     * @param nowNanos time of arrival; the task's time limit, if any, counts from here
     */
    record PushArrived(ProcessId owner, Message.Push push, long nowNanos) implements HostEvent {}

    record CancelArrived(ProcessId owner, Message.Cancel cancel) implements HostEvent {}

    record RecallArrived(ProcessId owner, Message.Recall recall) implements HostEvent {}

    record AckArrived(ProcessId owner, Message.ResultAck ack) implements HostEvent {}

    record TakenArrived(ProcessId owner, Message.Taken taken) implements HostEvent {}

    /** The body has emitted an element of its stream. The refs in it are held until this event has been handled. */
    record Emitted(HostedTask task, long index, Outcome outcome) implements HostEvent {}

    record ArgumentsReady(HostedTask task) implements HostEvent {}

    record ArgumentsFailed(HostedTask task, Failure failure) implements HostEvent {}

    /** These arguments were not found where their owners said (TASK-8). */
    record ArgumentsMissed(HostedTask task, List<Dependency> missed) implements HostEvent {}

    record BodyEnded(HostedTask task, Outcome outcome, long runNanos) implements HostEvent {}

    /** An actor's asynchronous method has returned a stage. The call ends with the stage, but its concurrency group may start the next call now. */
    record StageReturned(HostedTask task) implements HostEvent {}

    /** The refs that the answer keeps are registered, or travel with the answer. */
    record AnswerCleared(HostedTask task, List<CarriedBorrow> kept) implements HostEvent {}

    /** The body waits for this task of its own process and offers it its CPU. */
    record ChildAwaited(HostedTask waiting, long wanted) implements HostEvent {}

    /** The body waits for another task and lends its CPU meanwhile. */
    record BodyBlocked(HostedTask task) implements HostEvent {}

    /** The body continues after waiting. It does not wait for its CPU, even if this exceeds the capacity. */
    record BodyResumed(HostedTask task) implements HostEvent {}

    /** The body still runs long after it was interrupted. Its resources, except its GPUs, are returned although it may go on. */
    record BodyOverdue(HostedTask task) implements HostEvent {}

    record OwnerDied(ProcessId owner) implements HostEvent {}

    /** This process is shutting down. Each actor ends as soon as no call runs in it. */
    record ActorsEnd() implements HostEvent {}

    /** The job has ended. Further tasks of it are unlikely. */
    record JobOver(ProcessId job) implements HostEvent {}

    /** The directory wants this life of the actor on this node. May be repeated. */
    record ActorAssigned(ActorSpec spec, int epoch) implements HostEvent {}

    /**
     * The directory wants no life of the actor with an epoch below {@code before} on this node. May be repeated.
     *
     * @param why the failure that running calls get
     */
    record ActorWithdrawn(ActorId actor, int before, Failure why) implements HostEvent {}

    record ActorMade(HostedActor actor) implements HostEvent {}

    /** The factory of a withdrawn actor still runs long after it was interrupted. {@link ActorMade} or {@link ActorFailed} may still follow. */
    record MakingOverdue(HostedActor actor) implements HostEvent {}

    record ActorFailed(HostedActor actor, ActorEnd end, String detail, Opaque failure) implements HostEvent {}

    /** The child process that held the actor's state has died. */
    record ActorLost(HostedActor actor, String why) implements HostEvent {}

    /** The actor has asked for its own end. Running calls finish, and no others start. */
    record ActorExits(HostedActor actor) implements HostEvent {}

    /** The actor wants its next life, wherever the directory places it. Running calls finish, and no others start. */
    record ActorMoves(HostedActor actor) implements HostEvent {}

    /** The actor's object is closed, so it no longer uses its GPUs. */
    record ActorDropped(HostedActor actor) implements HostEvent {}

    /** The node has started a process for the bundle, which may use the bundle's GPUs until it has ended. */
    record BundleProcessStarted(BundleReserved process) implements HostEvent {}

    record BundleProcessEnded(BundleReserved process) implements HostEvent {}

    /** The directory wants this bundle reserved here. May be repeated. */
    record BundleAssigned(BundleId bundle, ProcessId job, int epoch, Demand demand) implements HostEvent {}

    /** The directory wants no placement of the bundle with an epoch below {@code before} on this node. May be repeated. */
    record BundleWithdrawn(BundleId bundle, int before) implements HostEvent {}

    /** The placement group was removed, so none of its bundles is needed here. */
    record GroupRemoved(GroupId group) implements HostEvent {}

    /** A question about the host. It changes nothing. */
    sealed interface Question extends HostEvent {}

    /** Asks for the number of running and waiting tasks. */
    record LoadAsked(Consumer<HostLoad> answer) implements Question {}

    /** Asks which tasks and actors would be lost if this host ended. */
    record DrainBlockersAsked(Consumer<HostDrainBlockers> answer) implements Question {}

    /** Asks who uses the host's resources. */
    record ResourceUsersAsked(Consumer<HostResourceUsers> answer) implements Question {}

    /** Asks how many tasks of each demand wait for the node's resources. */
    record WaitingAsked(Consumer<Map<Demand, Integer>> answer) implements Question {}

    /**
     * Asks for a list of hosted tasks.
     *
     * @param wanted selects tasks; it runs inside the aggregate, so it must be fast and without side effects
     */
    record CensusAsked(BiPredicate<HostedTask, HostCensus.Phase> wanted, int most, Consumer<HostCensus> answer)
            implements Question {}

    /** Asks which CPUs and GPUs each job uses and wants. */
    record UsageAsked(Consumer<UsageReport> answer) implements Question {}

    /** The node has divided its CPUs and GPUs among projects and their jobs. */
    record Allowed(Allowances allowances) implements HostEvent {}

    /** The node has lent this executor the resources it asked for. */
    record Lent(Demand units) implements HostEvent {}

    /** Another executor of the node waits for these resources. This one returns its part as soon as it is free. */
    record WantedBack(Demand units) implements HostEvent {}

    /** The node is being drained: it accepts no new tasks. */
    record DrainStarted() implements HostEvent {}

    /** The drain was cancelled: the host accepts tasks again. */
    record DrainEnded() implements HostEvent {}
}
