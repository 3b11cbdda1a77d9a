package io.mobula.core.waiting;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.List;

/**
 * Actors, groups and tasks whose waiting is to be explained.
 *
 * @param actors actors without resources: they have no node, or their node has no room at the moment
 * @param groups placement groups without all their resources
 */
public record Waiters(List<ActorRecord> actors, List<GroupRecord> groups, List<QueuedTasks> tasks) {
    public Waiters {
        actors = List.copyOf(actors);
        groups = List.copyOf(groups);
        tasks = List.copyOf(tasks);
    }

    public static Waiters of(ActorRecord actor) {
        return new Waiters(List.of(actor), List.of(), List.of());
    }

    public static Waiters of(GroupRecord group) {
        return new Waiters(List.of(), List.of(group), List.of());
    }

    /** The ids of the actors and groups that have room, and wait only for the start of a process. */
    public List<Object> starting() {
        var ids = new ArrayList<>();
        for (ActorRecord actor : actors)
            if (actor.state() instanceof ActorRecord.Waiting(WaitReason reason) && reason.isStart())
                ids.add(actor.id());
        for (GroupRecord group : groups)
            if (group.state() instanceof GroupRecord.Waiting(WaitReason reason) && reason.isStart())
                ids.add(group.id());
        return ids;
    }

    public boolean isEmpty() {
        return actors.isEmpty() && groups.isEmpty() && tasks.isEmpty();
    }
}
