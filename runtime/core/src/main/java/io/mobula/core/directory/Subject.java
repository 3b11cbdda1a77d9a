package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;

/** The actor or placement group that an entry, request or record is about. */
public sealed interface Subject extends Comparable<Subject> {
    record OfActor(ActorId id) implements Subject {}

    record OfGroup(GroupId id) implements Subject {}

    /** Groups come before actors; each kind is ordered by its ids. */
    @Override
    default int compareTo(Subject other) {
        return switch (this) {
            case OfActor(ActorId id) -> other instanceof OfActor(ActorId theirs) ? id.compareTo(theirs) : 1;
            case OfGroup(GroupId id) -> other instanceof OfGroup(GroupId theirs) ? id.compareTo(theirs) : -1;
        };
    }
}
