package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.Directed;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.ControlEvent.HeardUpTo;
import io.mobula.core.control.ControlEvent.Settled;
import io.mobula.core.control.ControlEvent.Viewed;
import io.mobula.core.control.StateUpdate.ViewChange;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.NodeOffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/**
 * The part of the control log's state that processes are told: the nodes, and the deaths, executors, actors and groups of the jobs that they follow (CTL-20, CTL-22).
 *
 * <p>Each process reports its {@link Progress} and is sent what it lacks ({@link #since}, {@link #learn}). Because this is a state and not a queue, nothing is stored for each process, and lost or
 * repeated updates do no harm. Within a process, listeners get the changes as events ({@link #eventsAfter}).
 *
 * @param view the last complete view
 * @param membership ahead of the view while a large change arrives in parts
 * @param following the living drivers and executors that the process follows, beside the executors in its view (CTL-22)
 */
public record PublishedState(
        ClusterView view, Membership membership, DeathList deaths, JobRecords jobs, TreePSet<ProcessId> following) {
    public static final PublishedState NOTHING = new PublishedState(
            ClusterView.EMPTY, Membership.EMPTY, DeathList.EMPTY, JobRecords.EMPTY, TreePSet.empty());

    /**
     * The latest versions and numbers that a process knows.
     *
     * @param jobs counted by each node for itself, so it is not reported: a driver's new home sends all its jobs
     */
    public record Progress(long view, long deaths, long settled, JobProgress jobs) {
        public static final Progress NONE = new Progress(0, 0, 0);

        public Progress(long view, long deaths, long settled) {
            this(view, deaths, settled, JobProgress.NONE);
        }

        /** Whether the process has no part of the view yet, and so has not begun to work. */
        public boolean isNew() {
            return view == 0;
        }

        /** Whether this progress is further in any respect. */
        public boolean isAheadOf(Progress other) {
            return view > other.view || deaths > other.deaths || settled > other.settled || jobs.isAheadOf(other.jobs);
        }

        /** The progress after an update that was made for this progress. */
        public Progress after(StateUpdate update) {
            JobProgress further = jobs;
            for (JobChange change : update.jobs()) if (change.job().isEmpty()) further = further.after(change);
            return new Progress(
                    update.view().map(ViewChange::version).orElse(view),
                    Math.max(deaths, update.lastDeath()),
                    Math.max(settled, update.settled()),
                    further);
        }
    }

    /** Limits the approximate size of each part of an update: deaths, nodes, executors and directory. The next update continues from there. */
    public record UpdateLimit(long bytes) {
        /** Limit for one message, far below the largest frame of all connections. */
        public static final UpdateLimit MESSAGE = new UpdateLimit(DirectoryView.BYTES_PER_CHANGE);

        /** The first deaths that fit; at least one, if there is any. */
        List<Died> first(List<Died> all) {
            var first = new ArrayList<Died>();
            long sum = 0;
            for (Died died : all) {
                sum += died.bytes();
                if (sum > bytes && !first.isEmpty()) break;
                first.add(died);
            }
            return first;
        }
    }

    public Progress progress() {
        return new Progress(membership.version(), deaths.last(), deaths.settled(), jobs.progress());
    }

    public DirectoryView directory() {
        return jobs.directory();
    }

    /** Whether this process is sure to hear of the death of that one, and has not done so yet. True for every node. */
    public boolean follows(ProcessId process) {
        return process.isNodeItself() || following.contains(process) || (process.isExecutor() && jobs.knows(process));
    }

    /** The drivers and executors that this process {@link #follows}. */
    public List<ProcessId> allFollowed() {
        var all = new TreeSet<>(following);
        all.addAll(jobs.executors().versions().keySet());
        return List.copyOf(all);
    }

    /** Whether the causes of deaths that the process lacks are forgotten. Then it is dead or leaving, or its report is outdated: every other process has confirmed them. */
    public boolean isTooFarAheadOf(Progress known) {
        return !known.isNew() && known.deaths() < deaths.earlier().last();
    }

    /**
     * The next update for a driver or an executor with this progress. A new one gets only the ids of the processes that have died so far. Jobs come only with the complete view, because they may
     * name nodes that only this view contains. Settled deaths may be left out: the process has confirmed that it has all of them that concern it.
     */
    public StateUpdate since(Progress known, UpdateLimit limit) {
        if (progress().isNew()) return StateUpdate.NOTHING;
        Optional<EarlierDeaths> earlier = summaryFor(known, deaths.last());
        long after = earlier.map(EarlierDeaths::last).orElse(known.deaths());
        StateUpdate update = next(known, limit, earlier, deaths.withLateAfter(after));
        if (deaths.hasGaps() || isTooFarAheadOf(known)) update = withGaps(update, known, List.of());
        if (update.lastDeath() < deaths.last()) return update;
        if (update.view().filter(part -> part.draining().isEmpty()).isPresent()) return update;
        JobChange change = jobs.since(known.jobs(), limit.bytes());
        return change.isEmpty() ? update : update.with(List.of(change));
    }

    /** The next update for a node, without jobs. A new one gets all unsettled deaths, because a driver that lacks them may make it its home. */
    public StateUpdate forNodeSince(Progress known, UpdateLimit limit) {
        if (!canUpdate(known)) return StateUpdate.NOTHING;
        Optional<EarlierDeaths> earlier = summaryFor(known, deaths.settled());
        return next(
                known,
                limit,
                earlier,
                deaths.after(earlier.map(EarlierDeaths::last).orElse(known.deaths())));
    }

    /** The same with only some deaths, which must include those of all nodes and of the covered processes. */
    StateUpdate forNodeSince(Progress known, UpdateLimit limit, List<ProcessId> covered, Predicate<Died> wanted) {
        if (!canUpdate(known)) return StateUpdate.NOTHING;
        Optional<EarlierDeaths> earlier = summaryFor(known, deaths.settled())
                .map(all -> new EarlierDeaths(all.last(), all.processes().onlyNodes()));
        List<Died> lacking = deaths.after(earlier.map(EarlierDeaths::last).orElse(known.deaths()));
        return withGaps(
                next(known, limit, earlier, lacking.stream().filter(wanted).toList()), known, covered);
    }

    private boolean canUpdate(Progress known) {
        if (known.deaths() < 0) throw new IllegalArgumentException("impossible progress: " + known);
        return !progress().isNew() && !isTooFarAheadOf(known);
    }

    /** The ids of the deaths up to this one, if the process is new and lacks some. */
    private Optional<EarlierDeaths> summaryFor(Progress known, long last) {
        long index = Math.max(last, deaths.earlier().last());
        return known.isNew() && known.deaths() < index ? Optional.of(deaths.upTo(index)) : Optional.empty();
    }

    /** The view comes only when the process has all deaths. */
    private StateUpdate next(Progress known, UpdateLimit limit, Optional<EarlierDeaths> earlier, List<Died> lacking) {
        List<Died> news = limit.first(lacking);
        long last =
                news.size() == lacking.size() ? deaths.last() : news.getLast().index();
        long settled = deaths.settled() > known.settled() && deaths.settled() <= last ? deaths.settled() : 0;
        Optional<ViewChange> change = last == deaths.last() ? viewSince(known.view(), limit) : Optional.empty();
        return new StateUpdate(earlier, news, last, settled, change, List.of());
    }

    private static StateUpdate withGaps(StateUpdate update, Progress known, List<ProcessId> covered) {
        if (update.lastDeath() <= known.deaths()) return update;
        return update.with(
                DeathSelection.after(update.earlier().map(EarlierDeaths::last).orElse(known.deaths()), covered));
    }

    private Optional<ViewChange> viewSince(long known, UpdateLimit limit) {
        if (known >= membership.version()) return Optional.empty();
        List<Membership.Entry> added = membership.since(known, limit.bytes());
        if (!added.isEmpty()
                && added.getLast().version() < membership.byVersion().lastKey())
            return Optional.of(new ViewChange(known, added.getLast().version(), added, Optional.empty()));
        Optional<List<Draining>> draining =
                view.version() == membership.version() ? Optional.of(view.draining()) : Optional.empty();
        return Optional.of(new ViewChange(known, membership.version(), added, draining, view.offers()));
    }

    /** Applies an update. Known parts change nothing. If something is missing before a part, that part and the rest are ignored. Changes of single jobs are left to {@link FollowedJobs}. */
    public PublishedState learn(StateUpdate update) {
        PublishedState now = withDeathsOf(update);
        if (now.deaths.last() < update.lastDeath()) return now;
        if (update.settled() > now.deaths.settled()) now = now.with(now.deaths.settledUpTo(update.settled()));
        if (now.deaths.isCrowded()) now = now.forgetting(DeathList.KEPT);
        if (now.deaths.last() == update.lastDeath()) now = now.withAnswers(update.selection());
        if (update.view().isPresent()) {
            ViewChange change = update.view().get();
            if (change.since() > now.membership.version()) return now;
            if (change.version() > now.membership.version()) now = now.learn(change, update.lastDeath());
        }
        // These come over a connection that loses nothing, in the versions of the node at its other end.
        for (JobChange change : update.jobs())
            if (change.job().isEmpty()) now = now.with(now.jobs.merge(change, now.deaths));
        return now;
    }

    private PublishedState withDeathsOf(StateUpdate update) {
        var now = this;
        EarlierDeaths earlier = update.earlier().orElse(EarlierDeaths.NONE);
        OptionalLong after = update.selection().after();
        if (progress().isNew() && earlier.last() > deaths.last()) now = with(DeathList.of(earlier, List.of()));
        if (after.isEmpty()) {
            for (Died died : update.deaths()) if (died.index() == now.deaths.last() + 1) now = now.withDeath(died);
            return now;
        }
        if (after.getAsLong() > now.deaths.last() || update.lastDeath() <= deaths.last()) return now;
        now = now.with(now.deaths.skippingTo(after.getAsLong()));
        for (Died died : update.deaths()) if (died.index() > now.deaths.last()) now = now.withDeath(died);
        return now.with(now.deaths.skippingTo(update.lastDeath()));
    }

    private PublishedState withAnswers(DeathSelection selection) {
        var now = this;
        List<Died> late = selection.late().stream()
                .filter(died -> !deaths.contains(died.process()))
                .toList();
        if (!late.isEmpty()) now = with(deaths.withLate(late));
        for (Died died : late) now = now.without(died.process());
        for (ProcessId process : selection.followed()) now = now.following(process);
        return now;
    }

    /** Notes that the death of this process will be heard, unless it is known already. */
    public PublishedState following(ProcessId process) {
        return follows(process) || deaths.contains(process)
                ? this
                : new PublishedState(view, membership, deaths, jobs, following.plus(process));
    }

    /**
     * Forgets the drivers and executors of settled deaths, if this process can ask for them again (CTL-17). A driver stays dead while a known process, actor or group of its job lives.
     *
     * @param latest the number of latest deaths that stay
     */
    public PublishedState forgetting(int latest) {
        return deaths.hasGaps() ? with(deaths.forgetting(latest, jobs.unfinished(deaths))) : this;
    }

    /** Whether this state has the deaths and a complete view, which come before the changes of jobs in the update. */
    boolean isReadyForJobsOf(StateUpdate update) {
        long version = update.view().map(ViewChange::version).orElse(1L);
        return deaths.last() >= update.lastDeath()
                && view.version() >= version
                && view.version() == membership.version();
    }

    /** @param lastDeath the last death that the sender knew */
    private PublishedState learn(ViewChange change, long lastDeath) {
        // A late update may list processes that have died since.
        ProcessSet dead = lastDeath < deaths.last() ? deaths.summary().processes() : ProcessSet.EMPTY;
        Membership more = membership.at(change.version());
        for (Membership.Entry entry : change.added()) if (!dead.contains(entry.process())) more = more.with(entry);
        ClusterView next = change.draining().isPresent()
                ? more.view(change.draining().get(), view.executors(), change.offers())
                : view;
        return new PublishedState(next, more, deaths, jobs, following);
    }

    /** The events for a listener that has heard the older state: deaths, their settlement, the view, the directory, and {@link HeardUpTo}. */
    @SuppressWarnings("ReferenceEquality") // every change makes a new view, or a new set of followed processes
    public List<ControlEvent> eventsAfter(PublishedState older) {
        var events = new ArrayList<>(deaths.eventsAfter(older.deaths));
        boolean anyDied = events.stream().anyMatch(Died.class::isInstance);
        if (deaths.settled() > older.deaths.settled()) events.add(new Settled(deaths.settled()));
        if (view != older.view) events.add(new Viewed(view));
        directory()
                .since(older.directory().version(), Long.MAX_VALUE)
                .ifPresent(change -> events.add(new Directed(change)));
        if (anyDied || following != older.following) events.add(new HeardUpTo(deaths.last()));
        return events;
    }

    /** Why this process is dead, if it died after the older state. */
    public Optional<String> deathOf(ProcessId process, PublishedState older) {
        if (older.progress().isNew() && deaths.earlier().processes().contains(process))
            return Optional.of("this happened during its start");
        return Stream.concat(deaths.after(older.deaths.last()).stream(), deaths.lateAfter(older.deaths).stream())
                .filter(died -> died.process().equals(process))
                .map(Died::detail)
                .findFirst();
    }

    /** A state with only the deaths whose causes this one does not have. */
    public PublishedState beginning() {
        return NOTHING.with(DeathList.of(deaths.earlier(), List.of()));
    }

    /** Whether a process that has handled this death should report it now. After most deaths of a batch, the report of a later one follows at once. */
    public boolean isWorthConfirming(long index) {
        return index >= deaths.last() || index % DeathList.KEPT == 0;
    }

    PublishedState with(DeathList newer) {
        return new PublishedState(view, membership, newer, jobs, following);
    }

    /** Replaces the records by those that have come from merging changes into them. */
    PublishedState with(JobRecords more) {
        boolean same = more.executors().version() == jobs.executors().version();
        return new PublishedState(same ? view : view.with(more.executors().all()), membership, deaths, more, following);
    }

    /** Records a death, and removes the process from the view. */
    PublishedState withDeath(Died died) {
        return with(deaths.with(died)).without(died.process());
    }

    private PublishedState without(ProcessId dead) {
        ClusterView rest = jobs.executors().find(dead).map(view::without).orElseGet(() -> view.withoutNode(dead));
        return new PublishedState(rest, membership.without(dead), deaths, jobs.without(dead), following.minus(dead));
    }

    /** The next view, with one more node. */
    PublishedState withListed(ClusterView.Node node) {
        var entry = new Membership.Entry(view.version() + 1, node);
        return new PublishedState(view, membership.with(entry), deaths, jobs, following).withDraining(view.draining());
    }

    /** The next view, with one more executor. */
    PublishedState withListed(ClusterView.Executor executor) {
        var more = new JobRecords(
                jobs.executors().with(executor, executor.process().executor()), directory());
        return new PublishedState(view.with(executor), membership, deaths, more, following).withSameNodes();
    }

    /** The next view after a change of executors or offers. The log counts these versions too, because replicas that replay it from different snapshots must agree. */
    PublishedState withSameNodes() {
        long next = view.version() + 1;
        return new PublishedState(view.at(next), membership.at(next), deaths, jobs, following);
    }

    /** The next view, with the present nodes and these drains. */
    PublishedState withDraining(List<Draining> draining) {
        Membership next = membership.at(view.version() + 1);
        return new PublishedState(next.view(draining, view.executors(), view.offers()), next, deaths, jobs, following);
    }

    /** The next view, with these offers. */
    PublishedState withOffers(List<NodeOffer> offers) {
        return new PublishedState(view.withOffers(offers), membership, deaths, jobs, following).withSameNodes();
    }

    PublishedState withDirectory(DirectoryView newer) {
        return new PublishedState(view, membership, deaths, new JobRecords(jobs.executors(), newer), following);
    }
}
