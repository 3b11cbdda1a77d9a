package io.mobula.core.control;

import io.mobula.core.control.ControlEntry.ClusterCreated;
import io.mobula.core.control.ControlEntry.Directed;
import io.mobula.core.control.ControlEntry.DriverDown;
import io.mobula.core.control.ControlEntry.ExecutorDown;
import io.mobula.core.control.ControlEntry.ExecutorJoined;
import io.mobula.core.control.ControlEntry.JobStarted;
import io.mobula.core.control.ControlEntry.NodeDown;
import io.mobula.core.control.ControlEntry.NodeDraining;
import io.mobula.core.control.ControlEntry.NodeJoined;
import io.mobula.core.control.ControlEntry.NodeUndrained;
import io.mobula.core.control.ControlEntry.NodesOffered;
import io.mobula.core.control.ControlEntry.ProtocolRaised;
import io.mobula.core.control.ControlEntry.Settled;
import io.mobula.core.control.ControlEntry.SettledUpTo;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.NodeOffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.pcollections.TreePMap;

/**
 * The state of the control log. It results from the entries, so it is the same on every replica.
 *
 * <p>Immutable, so that threads can share it. The entries of nodes copy the maps that they change. Jobs and the directory change far more often, and use persistent maps.
 *
 * @param cluster id of the cluster; empty before the first entry
 * @param protocol the version of the last {@link ProtocolRaised} that took effect; only for the replay of stored logs
 * @param identities number and last incarnation of every node name that was ever used
 * @param members the living nodes
 * @param jobs jobs of the living drivers
 * @param lingering jobs of dead drivers that still have a living detached actor, so their code is kept
 * @param lastDriver number of the newest driver; 0 if there was none
 * @param lastExecutor number of the newest executor of any node; 0 if there was none. The living executors are in the view
 */
public record ControlState(
        Optional<UUID> cluster,
        int protocol,
        SortedMap<String, NodeIdentity> identities,
        SortedMap<ProcessId, Member> members,
        SortedMap<ProcessId, Job> jobs,
        SortedMap<ProcessId, Job> lingering,
        int lastDriver,
        int lastExecutor,
        PublishedState published,
        RecentRequests requests,
        Directory directory) {
    public static final ControlState EMPTY = new ControlState(
            Optional.empty(),
            Release.UNKNOWN.protocol(),
            new TreeMap<>(),
            new TreeMap<>(),
            TreePMap.empty(),
            new TreeMap<>(),
            0,
            0,
            PublishedState.NOTHING,
            RecentRequests.NONE,
            Directory.EMPTY);

    /** The permanent number of a node name, and the incarnation of its newest process. */
    public record NodeIdentity(int number, int incarnation) {}

    /**
     * A living node.
     *
     * @param member the process's name in the membership, see {@link NodeJoined}
     */
    public record Member(ClusterView.Node node, String member, Release release) {}

    public record Applied(ControlState state, EntryAnswer answer) {}

    public enum ProcessStatus {
        ALIVE,
        DEAD,
        /** The log does not contain this process. */
        UNKNOWN
    }

    public ControlState {
        identities = Collections.unmodifiableSortedMap(identities);
        members = Collections.unmodifiableSortedMap(members);
        jobs = TreePMap.fromSortedMap(jobs); // no copy if it is persistent already

        lingering = Collections.unmodifiableSortedMap(lingering);
    }

    public Applied apply(ControlEntry entry) {
        return switch (entry) {
            case ClusterCreated created -> unanswered(created(created));
            case NodeJoined joined -> joined(joined);
            case ProtocolRaised(int version) -> unanswered(raised(version));
            case NodeDown down -> unanswered(nodeDown(down));
            case NodeDraining(Draining draining) -> unanswered(draining(draining));
            case NodeUndrained(ProcessId node) -> unanswered(undrained(node));
            case NodesOffered(List<NodeOffer> offers) -> unanswered(offered(offers));
            case JobStarted started -> started(started);
            case DriverDown down -> unanswered(driverDown(down));
            case ExecutorJoined joined -> executorJoined(joined);
            case ExecutorDown down -> unanswered(executorDown(down));
            case SettledUpTo(long index) -> unanswered(settled(index));
            case Settled(long index, long births) ->
                unanswered(index == lastDeath() && births == births() ? settled(index) : this);
            case Directed directed -> directed(directed);
        };
    }

    public ProcessStatus status(ProcessId process) {
        if (process.isExecutor()) {
            if (executor(process).isPresent()) return ProcessStatus.ALIVE;
            return process.executor() <= lastExecutor ? ProcessStatus.DEAD : ProcessStatus.UNKNOWN;
        }
        if (!process.isNode()) {
            if (jobs.containsKey(process)) return ProcessStatus.ALIVE;
            return process.number() <= lastDriver ? ProcessStatus.DEAD : ProcessStatus.UNKNOWN;
        }
        if (members.containsKey(process)) return ProcessStatus.ALIVE;
        for (NodeIdentity identity : identities.values()) {
            if (identity.number() == process.number() && process.incarnation() <= identity.incarnation())
                return ProcessStatus.DEAD;
        }
        return ProcessStatus.UNKNOWN;
    }

    /** Number of all processes that were ever added to the log. */
    public long births() {
        long births = (long) lastDriver + lastExecutor;
        for (NodeIdentity identity : identities.values()) births += identity.incarnation();
        return births;
    }

    /** The living executors. */
    public List<ClusterView.Executor> executors() {
        return published.view().executors();
    }

    Optional<ClusterView.Executor> executor(ProcessId process) {
        return published.jobs().executors().find(process);
    }

    public long lastDeath() {
        return published.deaths().last();
    }

    /** The job of a living driver, or of a dead one whose job has a living detached actor. */
    public Optional<Job> job(ProcessId driver) {
        return Optional.ofNullable(jobs.getOrDefault(driver, lingering.get(driver)));
    }

    /** The information about the cluster that the directory needs. */
    public ClusterInfo clusterInfo() {
        return new ControlClusterInfo(this, Map.of());
    }

    private static Applied unanswered(ControlState state) {
        return new Applied(state, EntryAnswer.NONE);
    }

    private ControlState with(Optional<UUID> id, int version, PublishedState news) {
        return new ControlState(
                id, version, identities, members, jobs, lingering, lastDriver, lastExecutor, news, requests, directory);
    }

    private ControlState created(ClusterCreated entry) {
        if (cluster.isPresent()) return this;
        return with(Optional.of(entry.cluster()), protocol, published);
    }

    private ControlState raised(int version) {
        int common = members.values().stream()
                .mapToInt(member -> member.release().protocol())
                .min()
                .orElse(0);
        if (version <= protocol || version > common) return this;
        return with(cluster, version, published);
    }

    private Applied joined(NodeJoined entry) {
        Optional<ProcessId> earlier = requests.answer(entry.request());
        if (earlier.isPresent()) return new Applied(this, EntryAnswer.of(earlier.get()));

        if (entry.release().protocol() < protocol) return unanswered(this);
        NodeDescription node = entry.node();
        NodeIdentity former = identities.getOrDefault(node.name(), new NodeIdentity(identities.size() + 1, 0));
        NodeIdentity identity = new NodeIdentity(former.number(), former.incarnation() + 1);
        ProcessId process = ProcessId.node(identity.number(), identity.incarnation());
        ProcessId before = ProcessId.node(former.number(), former.incarnation());

        var newIdentities = new TreeMap<>(identities);
        newIdentities.put(node.name(), identity);
        var newMembers = new TreeMap<>(members);
        PublishedState news = published;
        Directory after = directory;
        if (newMembers.remove(before) != null) {
            String detail = "it came back as " + process;
            news = nodeDied(before, Cause.RESTARTED, detail, news);
            after = after.died(before, story(before, detail));
        }
        ClusterView.Node listed = node.listedAs(process, entry.role());
        newMembers.put(process, new Member(listed, entry.member(), entry.release()));
        var state = new ControlState(
                cluster,
                protocol,
                newIdentities,
                newMembers,
                jobs,
                lingering,
                lastDriver,
                lastExecutor,
                news.withListed(listed),
                requests.with(entry.request(), process),
                directory);
        return new Applied(state.with(after), EntryAnswer.of(process));
    }

    private ControlState nodeDown(NodeDown entry) {
        if (!members.containsKey(entry.node())) return this;
        var fewer = new TreeMap<>(members);
        fewer.remove(entry.node());
        PublishedState news = nodeDied(entry.node(), entry.cause(), entry.detail(), published)
                .withDraining(published.view().draining());
        return new ControlState(
                        cluster,
                        protocol,
                        identities,
                        fewer,
                        jobs,
                        lingering,
                        lastDriver,
                        lastExecutor,
                        news,
                        requests,
                        directory)
                .with(directory.died(entry.node(), story(entry.node(), entry.detail())));
    }

    private Applied executorJoined(ExecutorJoined entry) {
        Optional<ProcessId> earlier = requests.answer(entry.request());
        if (earlier.isPresent()) return new Applied(this, EntryAnswer.of(earlier.get()));
        ProcessId node = entry.host().process().node();
        if (!members.containsKey(node) || job(entry.job()).isEmpty()) return unanswered(this);
        var process = new ProcessId(ProcessId.Kind.NODE, node.number(), lastExecutor + 1, node.incarnation());
        var state = new ControlState(
                cluster,
                protocol,
                identities,
                members,
                jobs,
                lingering,
                lastDriver,
                lastExecutor + 1,
                published.withListed(
                        new ClusterView.Executor(entry.job(), entry.host().as(process))),
                requests.with(entry.request(), process),
                directory);
        return new Applied(state, EntryAnswer.of(process));
    }

    private ControlState executorDown(ExecutorDown entry) {
        if (executor(entry.executor()).isEmpty()) return this;
        var died = new Died(lastDeath() + 1, entry.executor(), entry.cause(), entry.detail(), entry.ran());
        PublishedState news = published.withDeath(died).withSameNodes();
        return new ControlState(
                        cluster,
                        protocol,
                        identities,
                        members,
                        jobs,
                        lingering,
                        lastDriver,
                        lastExecutor,
                        news,
                        requests,
                        directory)
                .with(directory.executorDied(entry.executor(), story(entry.executor(), entry.detail()), entry::spares));
    }

    private ControlState draining(Draining wanted) {
        boolean known = published.view().draining(wanted.node()).equals(Optional.of(wanted));
        if (known || !members.containsKey(wanted.node())) return this;
        var all = new ArrayList<Draining>(withoutDraining(wanted.node()));
        all.add(wanted);
        return withDraining(all);
    }

    private ControlState undrained(ProcessId node) {
        return published.view().draining(node).isEmpty() ? this : withDraining(withoutDraining(node));
    }

    private ControlState offered(List<NodeOffer> offers) {
        return offers.equals(published.view().offers()) ? this : with(cluster, protocol, published.withOffers(offers));
    }

    private List<Draining> withoutDraining(ProcessId node) {
        return published.view().draining().stream()
                .filter(one -> !one.node().equals(node))
                .toList();
    }

    private ControlState withDraining(List<Draining> draining) {
        PublishedState news = published.withDraining(draining);
        return with(cluster, protocol, news);
    }

    private Applied started(JobStarted entry) {
        Optional<ProcessId> earlier = requests.answer(entry.request());
        if (earlier.isPresent()) return new Applied(this, EntryAnswer.of(earlier.get()));
        ProcessId driver = ProcessId.driver(lastDriver + 1);
        var more = TreePMap.fromSortedMap(jobs).plus(driver, entry.job());
        RecentRequests answered = requests.with(entry.request(), driver);
        var state = new ControlState(
                cluster,
                protocol,
                identities,
                members,
                more,
                lingering,
                lastDriver + 1,
                lastExecutor,
                published,
                answered,
                directory);
        return new Applied(state, EntryAnswer.of(driver));
    }

    private ControlState driverDown(DriverDown entry) {
        if (!jobs.containsKey(entry.driver())) return this;
        var fewer = TreePMap.fromSortedMap(jobs).minus(entry.driver());
        PublishedState news = died(entry.driver(), entry.cause(), entry.detail(), published);
        Directory after = directory.died(entry.driver(), story(entry.driver(), entry.detail()));
        SortedMap<ProcessId, Job> longer = lingering;
        if (after.lingers(entry.driver())) {
            longer = new TreeMap<>(lingering);
            longer.put(entry.driver(), jobs.get(entry.driver()));
        }
        return new ControlState(
                        cluster,
                        protocol,
                        identities,
                        members,
                        fewer,
                        longer,
                        lastDriver,
                        lastExecutor,
                        news,
                        requests,
                        directory)
                .with(after);
    }

    private Applied directed(Directed entry) {
        var replies = new ArrayList<DirectoryReply>();
        Directory after = directory;
        ClusterInfo info = clusterInfo();
        for (DirectoryEntry step : entry.steps()) {
            Directory.Applied applied = after.apply(step, info);
            after = applied.directory();
            applied.reply().ifPresent(replies::add);
        }
        var latest = replies.stream().map(after::latest).toList();
        return new Applied(with(after), new EntryAnswer(Optional.empty(), latest));
    }

    /** Updates the directory, and removes jobs that it no longer needs. */
    @SuppressWarnings("ReferenceEquality") // the same object: nothing has changed
    private ControlState with(Directory after) {
        if (after == directory) return this;
        SortedMap<ProcessId, Job> needed = lingering;
        if (!after.lingering().keySet().containsAll(lingering.keySet())) {
            needed = new TreeMap<>(lingering);
            needed.keySet().retainAll(after.lingering().keySet());
        }
        return new ControlState(
                cluster,
                protocol,
                identities,
                members,
                jobs,
                needed,
                lastDriver,
                lastExecutor,
                published.withDirectory(after.view()),
                requests,
                after);
    }

    private ControlState settled(long index) {
        if (index > lastDeath() || index <= published.deaths().settled()) return this;
        PublishedState news = published.with(published.deaths().settledUpTo(index));
        return with(cluster, protocol, news);
    }

    /** Records the death of a node. The deaths of its executors come first, so every process hears of them before. */
    private PublishedState nodeDied(ProcessId node, Cause cause, String detail, PublishedState before) {
        PublishedState news = before;
        for (ClusterView.Executor one : executors())
            if (one.process().node().equals(node))
                news = died(one.process(), cause, "its node is dead: " + detail, news);
        return died(node, cause, detail, news);
    }

    private static PublishedState died(ProcessId process, Cause cause, String detail, PublishedState before) {
        return before.withDeath(new Died(before.deaths().last() + 1, process, cause, detail));
    }

    /** Describes a death with the node's name, for example {@code node-3 (node-2.1) died: it was silent}. */
    private String story(ProcessId process, String detail) {
        Member member = members.get(process);
        String who = member == null ? process.toString() : member.node().name() + " (" + process + ")";
        return who + " died: " + detail;
    }

    /** Throws an exception if an invariant of this package is violated. */
    public void validate() {
        ControlInvariants.validate(this);
    }
}
