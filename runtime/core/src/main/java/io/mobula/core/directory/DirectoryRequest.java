package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;

/** A request of a process to the directory. Requests may be repeated: the repetition changes nothing and gets the same answer. */
public sealed interface DirectoryRequest {
    /**
     * Registers a new actor.
     *
     * @param creation the encoded factory of the actor's object
     */
    record CreateActor(ActorSpec spec, Opaque creation) implements DirectoryRequest {}

    /** Asks for the living actor with this name. */
    record FindActor(String namespace, String name) implements DirectoryRequest {}

    record LookUpActor(ActorId actor) implements DirectoryRequest {}

    /** Asks for the factory and the last snapshot, from which a host creates the actor's object. */
    record FetchCreation(ActorId actor, int epoch) implements DirectoryRequest {}

    /** Ends the actor without a restart. */
    record EndActor(ActorId actor, ActorEnd cause, String detail) implements DirectoryRequest {}

    /** The host reports that the actor's object exists. */
    record ActorStarted(ActorId actor, int epoch) implements DirectoryRequest {}

    /** The host reports that this life has ended. */
    record ActorEnded(ActorId actor, int epoch, ActorEnd cause, String detail, Opaque failure)
            implements DirectoryRequest {}

    /** The host sends a new snapshot, with the answers that callers have not acknowledged (CALL-7). */
    record SaveSnapshot(ActorId actor, int epoch, long number, SavedSnapshot state) implements DirectoryRequest {}

    record CreateGroup(GroupSpec spec) implements DirectoryRequest {}

    /** The node reports that it has reserved the bundle's resources. */
    record BundleReserved(BundleId bundle, int epoch) implements DirectoryRequest {}

    /** The node reports that it has started the separate process of this bundle, which now hosts the bundle. Answered by Done. */
    record BundleMoved(BundleId bundle, int epoch, ProcessId to) implements DirectoryRequest {}

    record RemoveGroup(GroupId group, String why) implements DirectoryRequest {}
}
