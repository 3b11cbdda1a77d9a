package io.mobula.core.waiting;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Feasibility;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.WaitReason;
import io.mobula.core.waiting.CapacityUse.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes one sentence for all actors, groups or tasks that wait for the same resources: {@code 3 W actors wait for 1 cpu each: 2 W actors of the same program hold 2 of 2 cpu. Stop actors …}.
 *
 * <p>Tasks that only wait behind running tasks of their own program get no sentence.
 */
public final class WaitExplainer {
    private final CapacityUse use;
    private final Map<ProcessId, String> limited;

    public WaitExplainer(CapacityUse use) {
        this(use, Map.of());
    }

    /** @param limited as in {@link ResourceUsers} */
    public WaitExplainer(CapacityUse use, Map<ProcessId, String> limited) {
        this.use = use;
        this.limited = limited;
    }

    /** Properties that actors must have in common to be described together. */
    private record Key(ProcessId job, Demand demand, Optional<BundleId> bundle, Optional<ProcessId> node) {}

    public List<Wait> explain(Waiters waiters) {
        var waits = new ArrayList<Wait>();
        for (GroupRecord group : waiters.groups()) waits.add(group(group));
        var alike = new LinkedHashMap<Key, List<ActorRecord>>();
        for (ActorRecord actor : waiters.actors())
            alike.computeIfAbsent(key(actor), _ -> new ArrayList<>()).add(actor);
        alike.forEach((key, actors) -> waits.add(actors(key, actors)));
        for (QueuedTasks tasks : waiters.tasks()) tasks(tasks).ifPresent(waits::add);
        return waits;
    }

    private static Key key(ActorRecord actor) {
        ActorSpec spec = actor.spec();
        return new Key(spec.job(), spec.demand(), spec.bundle(), nodeOf(actor));
    }

    private static Optional<ProcessId> nodeOf(ActorRecord actor) {
        return actor.state() instanceof ActorRecord.Placed(ProcessId at) ? Optional.of(at.node()) : Optional.empty();
    }

    private Wait actors(Key key, List<ActorRecord> actors) {
        List<Holder> who = actors.stream().map(Holder::of).toList();
        String start = HolderNames.capitalized(HolderNames.of(who))
                + (actors.size() == 1 ? " waits" : " wait")
                + (key.demand().equals(Demand.NONE) ? "" : " for " + each(key.demand(), actors.size()));
        WaitReason told = actors.getFirst().state() instanceof ActorRecord.Waiting waiting
                ? waiting.reason()
                : WaitReason.other("");
        String why = told.text();
        Demand demand = key.demand();
        String topic = "actors " + demand + key.bundle().map(BundleId::group);
        String text;
        if (told.isQuota()) {
            text = start + ": " + why;
        } else if (key.bundle().isPresent()) {
            BundleId bundle = key.bundle().get();
            text = start + (demand.equals(Demand.NONE) ? " for " : " of ") + bundle + ": "
                    + use.bundle(bundle)
                            .flatMap(site -> reason(key.job(), demand, List.of(site)))
                            .orElse(why);
        } else if (key.node().isPresent()) {
            ProcessId node = key.node().get();
            text = start + " on " + use.view().nameOf(node) + ": " + onNode(key.job(), node, actors);
        } else {
            Optional<String> reason = reason(key.job(), demand, use.openNodes());
            text = start + ": " + reason.orElse(why);
            if (reason.isEmpty()) topic += why; // such as starting processes: a later reason has to be reported too
        }
        return new Wait(key.job(), topic, text);
    }

    private static String each(Demand demand, int count) {
        return demand + (count == 1 ? "" : " each");
    }

    /** Says why actors wait on a node that has already reserved resources for them: running tasks still use these resources. */
    private String onNode(ProcessId job, ProcessId node, List<ActorRecord> waiting) {
        if (limited.containsKey(job)) return limited.get(job);
        List<Holder> tasks = running(List.of(node));
        if (!tasks.isEmpty())
            return HolderNames.ofAll(tasks, job, use.jobs()) + " " + HolderNames.verb(tasks)
                    + " the resources. "
                    + (waiting.size() == 1 ? "It starts" : "They start") + " when enough of these have ended";
        return "the node is still freeing the resources";
    }

    private Wait group(GroupRecord group) {
        GroupSpec spec = group.spec();
        Demand all = Amounts.sum(spec.bundles());
        int count = spec.bundles().size();
        String start = "Placement group " + (spec.name().isEmpty() ? spec.id() : spec.name()) + " waits for " + all
                + " in " + count + (count == 1 ? " bundle" : " bundles");
        String text = switch (group.state()) {
            case GroupRecord.Waiting(WaitReason why) ->
                start + ": " + (why.isQuota() ? why.text() : groupReason(spec).orElse(why.text()));
            case GroupRecord.Placed _ when limited.containsKey(spec.job()) -> start + ": " + limited.get(spec.job());
            case GroupRecord.Placed(List<ProcessId> nodes) -> {
                List<Holder> tasks =
                        running(nodes.stream().map(ProcessId::node).distinct().toList());
                yield start + ": "
                        + (tasks.isEmpty()
                                ? "its nodes are still freeing the resources"
                                : HolderNames.ofAll(tasks, spec.job(), use.jobs()) + " " + HolderNames.verb(tasks)
                                        + " them. It is ready when enough of these have ended");
            }
            case GroupRecord.Ready _ -> start + ": it is ready";
            case GroupRecord.Removed removed -> start + ": it is gone, " + removed.why();
        };
        return new Wait(spec.job(), "group " + spec.name() + " " + all, text);
    }

    /**
     * The reason why one bundle of the group has no room. Empty if each bundle alone would fit. Then all bundles together are too large, or the strategy cannot be met, and the directory gives the
     * reason.
     */
    private Optional<String> groupReason(GroupSpec spec) {
        List<Site> nodes = use.openNodes();
        Demand all = Amounts.sum(spec.bundles());
        for (Demand bundle : spec.bundles()) {
            boolean room = nodes.stream().anyMatch(node -> node.hasRoom(bundle));
            if (!room) return reason(spec.job(), bundle, nodes);
        }
        Demand capacity = Amounts.sum(
                nodes.stream().map(site -> site.capacity().resources()).toList());
        return all.resources().fitsIn(capacity) ? held(spec.job(), all, nodes) : Optional.empty();
    }

    private Optional<Wait> tasks(QueuedTasks tasks) {
        List<Site> sites = tasks.bundle().isPresent()
                ? use.bundle(tasks.bundle().get()).stream().toList()
                : use.openNodes();
        if (sites.isEmpty() && tasks.bundle().isPresent())
            return Optional.empty(); // its placement group waits too and is reported instead
        int own = use.running().stream()
                .filter(running -> running.job().equals(tasks.job()))
                .mapToInt(RunningTasks::count)
                .sum();
        boolean room = sites.stream().anyMatch(site -> site.hasRoom(tasks.demand()));
        if (own > 0 && (room || tasks.accepted() > 0)) return Optional.empty();
        int count = tasks.queued() + tasks.accepted();
        String start = (count == 1
                        ? "Task " + tasks.name() + " waits"
                        : "%,d tasks (such as %s) wait".formatted(count, tasks.name()))
                + " for " + each(tasks.demand(), count);
        return reason(tasks.job(), tasks.demand(), sites)
                .map(reason -> new Wait(tasks.job(), "tasks " + tasks.demand(), start + ": " + reason));
    }

    private List<Holder> running(List<ProcessId> nodes) {
        return use.running().stream()
                .filter(tasks -> nodes.contains(tasks.node()))
                .map(Holder::of)
                .toList();
    }

    /** Names the holders of the demanded resources and says what would help; empty if no holder is known. */
    private Optional<String> reason(ProcessId job, Demand demand, List<Site> sites) {
        List<Site> able =
                sites.stream().filter(site -> demand.fitsIn(site.capacity())).toList();
        if (able.isEmpty()) return Optional.of(never(demand, sites));
        boolean room = able.stream().anyMatch(site -> site.hasRoom(demand));
        if (!room) return held(job, demand, able);
        if (limited.containsKey(job)) return Optional.of(limited.get(job));
        JobNote note = use.jobs().get(job);
        if (note != null && note.jobShare().isCapped())
            return Optional.of("more would exceed " + note.jobShare().quotaInWords()
                    + ". End some of the program's tasks or actors, or raise the quota");
        List<Holder> tasks = running(able.stream().map(Site::node).toList());
        if (tasks.isEmpty()) return Optional.empty();
        return Optional.of(HolderNames.ofAll(tasks, job, use.jobs()) + " " + HolderNames.verb(tasks)
                + " the resources. Programs take turns, so yours is next when one of these has ended");
    }

    private String never(Demand demand, List<Site> sites) {
        if (use.view().offers().stream().anyMatch(offer -> demand.fitsIn(offer.capacity())))
            return "no node has that much yet; the autoscaler can start one, and prints why if it does not";
        if (sites.isEmpty())
            return "every node is being drained. Add a node, or undo a drain with `mobula drain --undo`";
        var nodes = sites.stream()
                .map(site -> new ClusterInfo.Site(site.node(), site.name(), site.capacity()))
                .toList();
        return "no node has that much; " + Feasibility.nearest(demand, nodes) + ". Ask for less"
                + (use.nodes() == CapacityUse.Nodes.EMBEDDED ? "" : ", or add such a node");
    }

    private Optional<String> held(ProcessId job, Demand demand, List<Site> sites) {
        List<String> scarce = scarce(demand, sites);
        List<Holder> holders = sites.stream()
                .flatMap(site -> site.holders().stream())
                .filter(holder ->
                        scarce.stream().anyMatch(resource -> holder.demand().units(resource) > 0))
                .toList();
        if (holders.isEmpty()) return Optional.empty();
        String resource = scarce.getFirst();
        long held = holders.stream()
                .mapToLong(holder -> holder.demand().units(resource))
                .sum();
        long all = sites.stream()
                .mapToLong(site -> site.capacity().units(resource))
                .sum();
        return Optional.of("%s %s %s of %s. %s"
                .formatted(
                        HolderNames.ofAll(holders, job, use.jobs()),
                        HolderNames.verb(holders),
                        number(held),
                        new Demand(List.of(new Demand.Amount(resource, all))),
                        help(job, holders, resource)));
    }

    /** The demanded resources that no site has enough of. If each resource is available somewhere, but not all on one site, all of them. */
    private static List<String> scarce(Demand demand, List<Site> sites) {
        List<Demand.Amount> wanted = demand.resources().amounts().stream()
                .filter(amount -> amount.units() > 0)
                .toList();
        List<String> scarce = wanted.stream()
                .filter(amount -> sites.stream().noneMatch(site -> site.hasRoom(new Demand(List.of(amount)))))
                .map(Demand.Amount::resource)
                .toList();
        return scarce.isEmpty() ? wanted.stream().map(Demand.Amount::resource).toList() : scarce;
    }

    private static String number(long units) {
        return java.math.BigDecimal.valueOf(units, 4).stripTrailingZeros().toPlainString();
    }

    private String help(ProcessId job, List<Holder> holders, String resource) {
        boolean ownActors =
                holders.stream().anyMatch(holder -> holder.job().equals(job) && holder.kind() == Holder.Kind.ACTOR);
        boolean ownGroups =
                holders.stream().anyMatch(holder -> holder.job().equals(job) && holder.kind() == Holder.Kind.GROUP);
        String less = resource.equals("cpu")
                ? "start them with fewer CPUs, such as cpus(0.5)"
                : "start them with less " + resource;
        if (ownActors) return "Stop actors that are no longer needed, or " + less + orGrow();
        if (ownGroups) return "Close placement groups that are no longer needed" + orGrow();
        return "Wait until they end, end them (`mobula jobs` and `mobula actors` list them)" + orGrow();
    }

    private String orGrow() {
        return use.nodes() == CapacityUse.Nodes.EMBEDDED ? "" : ", or add a node";
    }
}
