package io.mobula.core.directory;

import io.mobula.core.directory.DirectoryDecisions.Infeasible;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits how long infeasible actors and groups may wait. They are not ended at once, because a larger node may still join. This state belongs to the leader of the control log and is lost with
 * it. Confined.
 */
public final class InfeasibleTimeouts {
    private final long graceNanos;
    private final Map<Subject, Long> sinceNanos = new HashMap<>();

    public InfeasibleTimeouts(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    /**
     * The actors and groups that have been infeasible for too long.
     *
     * @param now all that are infeasible now
     */
    public List<DirectoryEntry.Decided> expired(List<Infeasible> now, long nowNanos) {
        Set<Subject> subjects = now.stream().map(Infeasible::subject).collect(Collectors.toSet());
        sinceNanos.keySet().retainAll(subjects);
        var over = new ArrayList<DirectoryEntry.Decided>();
        for (Infeasible one : now) {
            Long known = sinceNanos.putIfAbsent(one.subject(), nowNanos);
            long since = known == null ? nowNanos : known;
            if (nowNanos - since >= graceNanos) over.add(givenUp(one));
        }
        return over;
    }

    private static DirectoryEntry.Decided givenUp(Infeasible one) {
        return switch (one.subject()) {
            case Subject.OfActor actor ->
                new DirectoryEntry.ActorGivenUp(actor.id(), one.epoch(), WaitReason.other(one.why()));
            case Subject.OfGroup group ->
                new DirectoryEntry.GroupGivenUp(group.id(), one.epoch(), WaitReason.other(one.why()));
        };
    }
}
