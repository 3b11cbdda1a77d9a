package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides what a node sends to one of its drivers or executors, over a connection that loses nothing (ATT-1, CTL-22).
 *
 * <p>Thread safety: one thread at a time.
 */
public final class AttachedUpdates {
    private final UpdateLimit limit;

    /** Those that the process followed through its last home. It hears nothing until this node follows them too. */
    private final Set<ProcessId> inherited = new LinkedHashSet<>();

    /** Those for which the process waits for an answer. */
    private final LinkedHashSet<ProcessId> asked = new LinkedHashSet<>();

    private Progress told;

    private AttachedUpdates(Progress known, UpdateLimit limit) {
        this.told = known;
        this.limit = limit;
    }

    /** @param followed see {@link PublishedState#allFollowed}; empty for a new process */
    public static AttachedUpdates of(Progress known, Collection<ProcessId> followed, UpdateLimit limit) {
        var updates = new AttachedUpdates(known, limit);
        updates.inherited.addAll(followed);
        return updates;
    }

    /** Notes that the process wants to follow this one. */
    public void ask(ProcessId process) {
        asked.add(process);
        if (asked.size() > FollowedJobs.MOST_WANTED) asked.removeFirst();
    }

    /**
     * The next update, which counts as sent. It is empty if there is nothing to send until the node's state changes.
     *
     * @param follow makes the node follow a process, and says whether it does so by now
     */
    public StateUpdate next(PublishedState node, Predicate<ProcessId> follow) {
        StateUpdate update = withAnswers(node, follow);
        told = told.after(update);
        return update;
    }

    private StateUpdate withAnswers(PublishedState node, Predicate<ProcessId> follow) {
        if (!takeOver(node, follow)) return StateUpdate.NOTHING;
        // A node that is behind might call a process alive whose death its driver has confirmed already.
        if (node.progress().isNew() || node.deaths().last() < told.deaths()) return StateUpdate.NOTHING;
        StateUpdate update = node.since(told, limit);
        if (update.lastDeath() < node.deaths().last()) return update;

        var followed = new ArrayList<ProcessId>();
        var late = new ArrayList<Died>();
        long bytes = 0;
        for (Iterator<ProcessId> each = asked.iterator(); each.hasNext() && bytes <= limit.bytes(); ) {
            ProcessId process = each.next();
            Optional<Died> death =
                    node.follows(process) ? Optional.empty() : node.deaths().find(process);
            if (death.isPresent()) late.add(death.get());
            else if (follow.test(process)) followed.add(process);
            else continue;
            bytes += death.map(Died::bytes).orElse(0L);
            each.remove();
        }
        return update.with(update.selection().withAnswers(followed, late));
    }

    /** Returns whether the node follows all inherited processes, or knows that they are dead. */
    private boolean takeOver(PublishedState node, Predicate<ProcessId> follow) {
        boolean ready = true;
        for (Iterator<ProcessId> each = inherited.iterator(); each.hasNext(); ) {
            ProcessId process = each.next();
            if (node.follows(process)) continue;
            if (node.deaths().contains(process)) {
                asked.add(process); // a driver that was declared dead long ago learns it only from the answer
                each.remove();
            } else {
                ready &= follow.test(process);
            }
        }
        if (ready) inherited.clear();
        return ready;
    }
}
