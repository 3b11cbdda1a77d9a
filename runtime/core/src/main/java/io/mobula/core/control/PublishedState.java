package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.Directed;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.ControlEvent.Settled;
import io.mobula.core.control.ControlEvent.Viewed;
import io.mobula.core.control.StateUpdate.ViewChange;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePVector;

/**
 * The part of the control log's state that every process has to know.
 *
 * <p>Each process reports its {@link Progress} and is sent what it lacks ({@link #since}, {@link #learn}). Because this is a state and not a queue, nothing is stored for each process, and lost or
 * repeated updates do no harm. Within a process, listeners get the changes as events ({@link #eventsAfter}).
 *
 * @param view the last complete view
 * @param membership ahead of the view while a large change arrives in parts
 */
public record PublishedState(ClusterView view, Membership membership, DeathList deaths, DirectoryView directory) {
    public static final PublishedState NOTHING =
            new PublishedState(ClusterView.EMPTY, Membership.EMPTY, DeathList.EMPTY, DirectoryView.EMPTY);

    /** The latest versions and numbers that a process knows. */
    public record Progress(long view, long deaths, long settled, long directory) {
        public static final Progress NONE = new Progress(0, 0, 0, 0);

        /** Whether the process has no part of the view yet, and so has not begun to work. */
        public boolean isNew() {
            return view == 0;
        }

        /** Whether this progress is further in any respect. */
        public boolean isAheadOf(Progress other) {
            return view > other.view || deaths > other.deaths || settled > other.settled || directory > other.directory;
        }

        /** The progress after an update that was made for this progress. */
        public Progress after(StateUpdate update) {
            return new Progress(
                    update.view().map(ViewChange::version).orElse(view),
                    Math.max(deaths, update.lastDeath()),
                    Math.max(settled, update.settled()),
                    update.directory().map(DirectoryChange::version).orElse(directory));
        }
    }

    /** Limits the approximate size of each part of an update: deaths, view and directory. The next update continues from there. */
    public record UpdateLimit(long bytes) {
        /** Limit for one message, far below the largest frame of all connections. */
        public static final UpdateLimit MESSAGE = new UpdateLimit(DirectoryView.BYTES_PER_CHANGE);
    }

    public Progress progress() {
        return new Progress(membership.version(), deaths.last(), deaths.settled(), directory.version());
    }

    /** Whether deaths that the process lacks are forgotten. Then it is dead or leaving, or its report is outdated: every other process has confirmed them. */
    public boolean isTooFarAheadOf(Progress known) {
        return !known.isNew() && known.deaths() < deaths.earlier().last();
    }

    /** The next update for a driver or an executor with this progress. A new one gets only the ids of the processes that have died so far. */
    public StateUpdate since(Progress known, UpdateLimit limit) {
        return since(known, limit, deaths.last());
    }

    /** The next update for a node. A new one gets all unsettled deaths, because a driver that lacks them may make it its home. */
    public StateUpdate forNodeSince(Progress known, UpdateLimit limit) {
        return since(known, limit, Math.max(deaths.settled(), deaths.earlier().last()));
    }

    /**
     * The view comes only when the process has all deaths. The directory comes only with the complete view, because it may name nodes that only this view contains.
     *
     * @param summarized the last death of which a new process gets only the id
     */
    private StateUpdate since(Progress known, UpdateLimit limit, long summarized) {
        if (known.deaths() < 0) throw new IllegalArgumentException("impossible progress: " + known);
        if (progress().isNew() || isTooFarAheadOf(known)) return StateUpdate.NOTHING;
        Optional<EarlierDeaths> earlier =
                known.isNew() && known.deaths() < summarized ? Optional.of(deaths.upTo(summarized)) : Optional.empty();
        List<Died> news = limited(deaths.after(earlier.isPresent() ? summarized : known.deaths()), limit);
        long last = news.isEmpty() ? deaths.last() : news.getLast().index();
        long settled = deaths.settled() > known.settled() && deaths.settled() <= last ? deaths.settled() : 0;
        Optional<ViewChange> change = last == deaths.last() ? viewSince(known.view(), limit) : Optional.empty();
        boolean complete = last == deaths.last()
                && change.map(part -> part.draining().isPresent()).orElse(true);
        return new StateUpdate(
                earlier,
                news,
                last,
                settled,
                change,
                complete ? directory.since(known.directory(), limit.bytes()) : Optional.empty());
    }

    private static List<Died> limited(List<Died> all, UpdateLimit limit) {
        var first = new ArrayList<Died>();
        long bytes = 0;
        for (Died died : all) {
            bytes += 32 + 3L * died.detail().length() + 40L * died.ran().size();
            if (bytes > limit.bytes() && !first.isEmpty()) break;
            first.add(died);
        }
        return first;
    }

    private Optional<ViewChange> viewSince(long known, UpdateLimit limit) {
        if (known >= membership.version()) return Optional.empty();
        List<Membership.Entry> added = membership.since(known, limit.bytes());
        if (!added.isEmpty()
                && added.getLast().version() < membership.byVersion().lastKey())
            return Optional.of(new ViewChange(known, added.getLast().version(), added, Optional.empty()));
        Optional<List<Draining>> draining =
                view.version() == membership.version() ? Optional.of(view.draining()) : Optional.empty();
        return Optional.of(new ViewChange(known, membership.version(), added, draining));
    }

    /** Applies an update. Known parts change nothing. If something is missing before a part, that part and the rest are ignored. */
    public PublishedState learn(StateUpdate update) {
        var now = this;
        EarlierDeaths earlier = update.earlier().orElse(EarlierDeaths.NONE);
        if (progress().isNew() && earlier.last() > deaths.last())
            now = with(new DeathList(earlier, TreePVector.empty(), 0));
        for (Died died : update.deaths()) if (died.index() == now.deaths.last() + 1) now = now.withDeath(died);
        if (now.deaths.last() < update.lastDeath()) return now;
        if (update.settled() > now.deaths.settled()) now = now.with(now.deaths.settledUpTo(update.settled()));
        if (update.view().isPresent()) {
            ViewChange change = update.view().get();
            if (change.since() > now.membership.version()) return now;
            if (change.version() > now.membership.version()) now = now.learn(change, update.lastDeath());
        }
        boolean viewIsComplete = !now.progress().isNew() && now.view.version() == now.membership.version();
        if (update.directory().isEmpty() || !viewIsComplete) return now;
        DirectoryChange change = update.directory().get();
        boolean next = change.since() <= directory.version() && change.version() > directory.version();
        return next ? now.withDirectory(directory.learn(change)) : now;
    }

    /** @param lastDeath the last death that the sender knew */
    private PublishedState learn(ViewChange change, long lastDeath) {
        // A late update may list processes that have died since.
        ProcessSet dead = lastDeath < deaths.last() ? deaths.summary().processes() : ProcessSet.EMPTY;
        Membership more = membership.at(change.version());
        for (Membership.Entry entry : change.added()) if (!dead.contains(entry.process())) more = more.with(entry);
        return new PublishedState(change.draining().map(more::view).orElse(view), more, deaths, directory);
    }

    /** The events for a listener that has heard the older state: deaths, their settlement, the view, the directory. */
    public List<ControlEvent> eventsAfter(PublishedState older) {
        var events = new ArrayList<ControlEvent>();
        if (older.deaths.last() < deaths.earlier().last()) events.add(deaths.earlier());
        events.addAll(deaths.after(older.deaths.last()));
        if (deaths.settled() > older.deaths.settled()) events.add(new Settled(deaths.settled()));
        if (view.version() > older.view.version()) events.add(new Viewed(view));
        directory
                .since(older.directory.version(), Long.MAX_VALUE)
                .ifPresent(change -> events.add(new Directed(change)));
        return events;
    }

    /** Why this process is dead, if it died after the older state. */
    public Optional<String> deathOf(ProcessId process, PublishedState older) {
        if (older.progress().isNew() && deaths.earlier().processes().contains(process))
            return Optional.of("this happened during its start");
        for (Died died : deaths.after(older.deaths.last()))
            if (died.process().equals(process)) return Optional.of(died.detail());
        return Optional.empty();
    }

    /** A state with only the deaths whose causes this one does not have. */
    public PublishedState beginning() {
        return NOTHING.with(new DeathList(deaths.earlier(), TreePVector.empty(), 0));
    }

    /** Whether a process that has handled this death should report it now. After most deaths of a batch, the report of a later one follows at once. */
    public boolean isWorthConfirming(long index) {
        return index >= deaths.last() || index % DeathList.KEPT == 0;
    }

    PublishedState with(DeathList newer) {
        return new PublishedState(view, membership, newer, directory);
    }

    /** Records a death. The view lists the process until its next version. */
    PublishedState withDeath(Died died) {
        return new PublishedState(view, membership.without(died.process()), deaths.with(died), directory);
    }

    /** The next view, with one more node, or with one more executor of this job. */
    PublishedState withListed(ClusterView.Node host, Optional<ProcessId> job) {
        var entry = new Membership.Entry(view.version() + 1, host, job);
        return new PublishedState(view, membership.with(entry), deaths, directory).withNextView();
    }

    PublishedState withNextView() {
        return withDraining(view.draining());
    }

    /** The next view, with these drains. */
    PublishedState withDraining(List<Draining> draining) {
        Membership next = membership.at(view.version() + 1);
        return new PublishedState(next.view(draining), next, deaths, directory);
    }

    PublishedState withDirectory(DirectoryView newer) {
        return new PublishedState(view, membership, deaths, newer);
    }
}
