package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.message.NodeOffer;
import java.util.List;
import java.util.Optional;

/**
 * A message with the changes of the {@link PublishedState} that its receiver lacks.
 *
 * @param earlier the deaths that a new process need not handle one by one
 * @param lastDeath number of the death up to which the receiver knows all that concern it after this update. The other parts count only if it does
 * @param settled the last settled death, if that is news; otherwise 0
 */
public record StateUpdate(
        Optional<EarlierDeaths> earlier,
        List<Died> deaths,
        long lastDeath,
        long settled,
        Optional<ViewChange> view,
        List<JobChange> jobs,
        DeathSelection selection) {
    public static final StateUpdate NOTHING = after(0);

    public StateUpdate {
        deaths = List.copyOf(deaths);
        jobs = List.copyOf(jobs);
    }

    /** An update that leaves no death out. */
    public StateUpdate(
            Optional<EarlierDeaths> earlier,
            List<Died> deaths,
            long lastDeath,
            long settled,
            Optional<ViewChange> view,
            List<JobChange> jobs) {
        this(earlier, deaths, lastDeath, settled, view, jobs, DeathSelection.NONE);
    }

    /** An update without changes, for a receiver that has this death. */
    static StateUpdate after(long lastDeath) {
        return new StateUpdate(Optional.empty(), List.of(), lastDeath, 0, Optional.empty(), List.of());
    }

    StateUpdate with(List<JobChange> changes) {
        return new StateUpdate(earlier, deaths, lastDeath, settled, view, changes, selection);
    }

    StateUpdate with(DeathSelection other) {
        return new StateUpdate(earlier, deaths, lastDeath, settled, view, jobs, other);
    }

    /**
     * The nodes that were added after version {@code since}, up to {@code version}, and still live.
     *
     * @param draining all drains of that version; empty if further parts follow, so that there is no new view yet
     * @param offers all offers of that version; they count only together with the drains
     */
    public record ViewChange(
            long since,
            long version,
            List<Membership.Entry> added,
            Optional<List<Draining>> draining,
            List<NodeOffer> offers) {
        public ViewChange {
            added = List.copyOf(added);
            draining = draining.map(List::copyOf);
            offers = List.copyOf(offers);
        }

        public ViewChange(long since, long version, List<Membership.Entry> added, Optional<List<Draining>> draining) {
            this(since, version, added, draining, List.of());
        }
    }

    public boolean isEmpty() {
        return earlier.isEmpty()
                && deaths.isEmpty()
                && settled == 0
                && view.isEmpty()
                && jobs.isEmpty()
                && selection.isEmpty();
    }
}
