package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import java.util.List;
import java.util.Optional;

/** An event for {@link References}. Pushes and results without refs are not reported. */
public sealed interface RefEvent {
    /** An own ref enters the table with one local hold. This happens before it is first encoded into a message, when its value is put into a store, or when its value contains refs. */
    record Escaped(RefKey ref) implements RefEvent {}

    /** User code holds the ref independently of any task. A {@link LocalHoldDropped} follows for each. */
    record LocalHoldAdded(RefKey ref) implements RefEvent {}

    /** Like {@link LocalHoldAdded}, but an own ref may have been freed. Then the hold has no effect. */
    record LocalHoldTried(RefKey ref) implements RefEvent {}

    record LocalHoldDropped(RefKey ref) implements RefEvent {}

    /** A local request for the outcome. {@link RefEffects#resolved} answers it exactly once, with the same token. */
    record ResolveWanted(RefKey ref, long token) implements RefEvent {}

    /** An own ref has its outcome. The refs in it are still held or covered at this time. */
    record Sealed(RefKey ref, Outcome outcome) implements RefEvent {}

    /** This process cannot connect to a living peer. */
    record OutOfReach(ProcessId peer) implements RefEvent {}

    /** The peer is connected again. */
    record Reached(ProcessId peer) implements RefEvent {}

    /** A local reader could not get these bytes from {@code at} (REF-12). */
    record CopyMissed(CopyKey copy, ProcessId at) implements RefEvent {}

    /** A local request to store a value on this number of nodes. {@link RefShell#persisted} answers it exactly once, with the same token (REF-13). */
    record PersistWanted(RefKey ref, int copies, long token) implements RefEvent {}

    /** The nodes that can store copies have changed. Comes before the first {@link PersistWanted}. */
    record ReplicaNodesChanged(ReplicaNodes keepers) implements RefEvent {}

    /** The ref is an argument of a task that runs again. It gets one more local hold. A freed own ref enters the table again, with its value if that is known. */
    record Revived(RefKey ref, Optional<Outcome> known) implements RefEvent {}

    /** A task found that a ref in this own value has no living owner. Later requests get the next value, if the value's task may run again (REF-11). */
    record InsideDied(RefKey value, RefKey lost) implements RefEvent {}

    /** Answers {@link RefEffects#innerRefDied}: the value's task may not run again. */
    record NotRenewed(RefKey value) implements RefEvent {}

    /**
     * A push is about to be sent (REF-1). If {@link RefEffects#refused} follows, it must not be sent.
     *
     * @param refs all refs in the push, without duplicates
     * @param dependencies refs whose values are in the push or are fetched by the receiver
     */
    record MessageSent(MessageKey push, List<RefKey> refs, List<Dependency> dependencies) implements RefEvent {}

    /** A push has arrived. Its refs stay usable here until its body ends, or longer if the table has another hold on them. */
    record MessageArrived(MessageKey push, List<RefKey> refs, List<Dependency> dependencies) implements RefEvent {}

    /**
     * The body of a push has ended. {@link RefEffects#mayAnswer} says when the answer may be sent. Also reported for a push without refs if its body keeps or returns some.
     *
     * @param kept refs that user code keeps beyond the body; each gets a local hold; usually empty
     */
    record BodyEnded(MessageKey push, List<RefKey> kept, Outcome outcome) implements RefEvent {}

    /** A received push was refused. It has not run, and the refusal carries no Borrow. */
    record Bounced(MessageKey push) implements RefEvent {}

    /**
     * A Result has arrived, accepted or stale (REF-9). {@link RefEffects#mayAck} says when it may be acknowledged.
     *
     * @param object the own ref that gets this outcome; empty if the Result was not accepted or nothing needs its value
     */
    record ResultArrived(ProcessId from, Message.Result result, Optional<RefKey> object) implements RefEvent {}

    /** A stream element that contains refs is about to be sent, while the body of its push still runs. */
    record ElementSent(MessageKey push, long index, List<RefKey> inside) implements RefEvent {}

    /** A stream element that contains refs has arrived. The refs stay usable here until {@link ElementEnded}, or longer if the table has another hold on them. */
    record ElementArrived(MessageKey element, List<RefKey> inside) implements RefEvent {}

    /** The element was accepted or dropped. {@link RefEffects#mayAck} says when it may be acknowledged. */
    record ElementEnded(MessageKey element) implements RefEvent {}

    /** The owner of the stream has registered the refs in this element. */
    record KeptArrived(MessageKey element) implements RefEvent {}

    /** A push was refused. The refusal contains neither refs nor Borrows. */
    record AnswerArrived(MessageKey push) implements RefEvent {}

    /** The owner has acknowledged the answer to this push. */
    record ResultAckArrived(MessageKey push) implements RefEvent {}

    record AboutRefsArrived(ProcessId from, Message.AboutRefs message) implements RefEvent {}

    /** These processes are dead, and their deaths need no handling. It is the first event. A later one forgets the other dead (CTL-17). */
    record EarlierDeaths(long last, ProcessSet processes) implements RefEvent {}

    /** This process is about to leave the cluster, and has closed its connections to all other processes. */
    record Disconnected() implements RefEvent {}

    /** The control log reports a death. Those of followed processes come in the order of the log (REF-6). */
    record Died(long index, ProcessId process) implements RefEvent {}

    /** The other deaths up to this number do not concern this process (CTL-22). */
    record HeardUpTo(long index) implements RefEvent {}

    /** The control log reports that all deaths up to this one are settled (REF-8). */
    record Settled(long index) implements RefEvent {}
}
