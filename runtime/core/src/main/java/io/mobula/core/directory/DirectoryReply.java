package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.message.Opaque;

/** An answer of the directory to a {@link DirectoryRequest}. */
public sealed interface DirectoryReply {
    record Done() implements DirectoryReply {}

    /** Answers {@code CreateActor}, {@code FindActor} and {@code LookUpActor}. */
    record Found(ActorRecord actor) implements DirectoryReply {}

    /** Answers {@code CreateActor} if this living actor has the name already. */
    record NameTaken(ActorRecord by) implements DirectoryReply {}

    record NoSuchActor() implements DirectoryReply {}

    /** Answers {@code FetchCreation}. {@code snapshotNumber} is 0 if there is no snapshot. */
    record Creation(ActorId actor, Opaque creation, long snapshotNumber, SavedSnapshot snapshot)
            implements DirectoryReply {}

    /** The request was about an earlier life of the actor or placement of the group. */
    record Outdated() implements DirectoryReply {}

    /** Answers {@code CreateGroup}. */
    record FoundGroup(GroupRecord group) implements DirectoryReply {}

    /** The request can never be met, for this reason. */
    record Refused(String why) implements DirectoryReply {}
}
