package io.mobula.services;

import io.mobula.cli.job.ExplainSource.Explained;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.Feasibility;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.waiting.CapacityUse;
import io.mobula.core.waiting.JobNote;
import io.mobula.core.waiting.Wait;
import io.mobula.core.waiting.WaitExplainer;
import io.mobula.core.waiting.Waiters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the state of actors, groups and jobs in sentences, from a listing of the cluster's directory. Pure. */
record DirectoryExplainer(ClusterView view, List<ActorRecord> actors, List<GroupRecord> groups, List<ListedJob> jobs) {
    /** The largest number of different bundles of a group for which all nodes are examined. */
    private static final int MOST_BUNDLES = 3;

    /**
     * Finds the actors, groups and jobs with exactly this name or id; if there are none, those whose id begins with it.
     * Dead actors are left out if a living one matches.
     */
    List<Explained> of(String word) {
        List<Explained> exact = all(
                actor -> actor.id().toString().equals(word)
                        || actor.spec().name().equals(word),
                group -> group.id().toString().equals(word)
                        || group.spec().name().equals(word),
                job -> job.driver().toString().equals(word) || job.name().equals(word));
        if (!exact.isEmpty()) return exact;
        return all(
                actor -> actor.id().toString().startsWith(word),
                group -> group.id().toString().startsWith(word),
                job -> job.driver().toString().startsWith(word));
    }

    private List<Explained> all(Predicate<ActorRecord> actor, Predicate<GroupRecord> group, Predicate<ListedJob> job) {
        List<ActorRecord> meant = actors.stream().filter(actor).toList();
        boolean anyLives = meant.stream().anyMatch(one -> !one.isDead());
        return Stream.of(
                        meant.stream().filter(one -> !anyLives || !one.isDead()).map(this::actor),
                        groups.stream().filter(group).map(this::group),
                        jobs.stream().filter(job).map(this::job))
                .flatMap(each -> each)
                .toList();
    }

    private Explained actor(ActorRecord actor) {
        String who =
                "Actor " + (actor.spec().name().isEmpty() ? "" : actor.spec().name() + ", ") + actor.id() + ", ";
        var reasons = new ArrayList<String>();
        String summary = switch (actor.state()) {
            case ActorRecord.Waiting waiting -> {
                if (actor.spec().bundle().isEmpty()) {
                    reasons.addAll(rooms(actor.spec().demand()));
                    quota(actor.spec().job()).ifPresent(reasons::add);
                }
                reasons.add("its id is " + actor.id());
                yield sentence(Waiters.of(actor)).orElse(who + "waits for a node: " + waiting.why());
            }
            case ActorRecord.Placed(ProcessId at) -> who + "is being made on " + name(at);
            case ActorRecord.Alive(ProcessId at) -> who + "lives on " + name(at);
            case ActorRecord.Dead dead -> who + "is gone: " + dead.why();
        };
        actor.spec()
                .bundle()
                .ifPresent(bundle -> reasons.add("it will run in " + bundle + ", which was reserved separately"));
        if (!actor.spec().demand().amounts().isEmpty())
            reasons.add("it takes " + actor.spec().demand());
        if (actor.epoch() > 1)
            reasons.add("it is in life " + actor.epoch() + "; each earlier life ended with its node");
        reasons.add("it belongs to " + actor.spec().job() + (actor.spec().detached() ? ", which it outlives" : ""));
        return new Explained("actor", actor.id().toString(), summary, reasons);
    }

    private Explained group(GroupRecord group) {
        String who = "Placement group "
                + (group.spec().name().isEmpty() ? "" : group.spec().name() + ", ") + group.id() + ", ";
        var reasons = new ArrayList<String>();
        String summary = switch (group.state()) {
            case GroupRecord.Waiting waiting -> {
                group.spec().bundles().stream()
                        .distinct()
                        .limit(MOST_BUNDLES)
                        .map(this::rooms)
                        .forEach(reasons::addAll);
                quota(group.spec().job()).ifPresent(reasons::add);
                reasons.add("its id is " + group.id());
                yield sentence(Waiters.of(group)).orElse(who + "waits for nodes: " + waiting.why());
            }
            case GroupRecord.Placed(List<ProcessId> nodes) ->
                who + "is being reserved on " + names(nodes) + ": some nodes are still freeing the resources";
            case GroupRecord.Ready(List<ProcessId> nodes) -> who + "is reserved on " + names(nodes);
            case GroupRecord.Removed removed -> who + "is gone: " + removed.why();
        };
        reasons.add(group.spec().strategy() + " of " + group.spec().bundles().size() + " bundles: "
                + group.spec().bundles().stream()
                        .distinct()
                        .map(Demand::toString)
                        .collect(Collectors.joining("; ")));
        if (group.epoch() > 1)
            reasons.add("it was placed " + (group.epoch() - 1) + " times before; each time a node died");
        reasons.add("it belongs to " + group.spec().job());
        return new Explained("placement group", group.id().toString(), summary, reasons);
    }

    private Explained job(ListedJob job) {
        var reasons = new ArrayList<String>();
        quota(job.driver()).ifPresent(reasons::add);
        for (ActorRecord actor : actors)
            if (actor.spec().job().equals(job.driver()) && !actor.isDead())
                reasons.add(actor(actor).summary());
        for (GroupRecord group : groups)
            if (group.spec().job().equals(job.driver()) && !group.isRemoved())
                reasons.add(group(group).summary());
        String summary = switch (job.state()) {
            case RUNNING -> "Job " + job.name() + ", " + job.driver() + ", runs; its home is " + name(job.home());
            case LINGERING ->
                "Job " + job.name() + ", " + job.driver()
                        + ", has ended, and its code is kept for the detached actors that live on";
        };
        return new Explained("job", job.driver().toString(), summary, reasons);
    }

    /** Explains the wait in the same words as the program's own warning. */
    private Optional<String> sentence(Waiters waiters) {
        return new WaitExplainer(use())
                .explain(waiters).stream().map(Wait::text).findFirst();
    }

    private CapacityUse use() {
        Map<ProcessId, JobNote> notes = jobs.stream()
                .collect(Collectors.toMap(ListedJob::driver, job -> new JobNote(job.name(), job.jobShare())));
        return new CapacityUse(CapacityUse.Nodes.MAY_JOIN, view, actors, groups, List.of(), notes);
    }

    /** The waits of actors and groups whose driver has ended. Living drivers report their own. */
    List<Wait> waitsOfLingering() {
        List<ProcessId> lingering = jobs.stream()
                .filter(job -> job.state() == ListedJob.State.LINGERING)
                .map(ListedJob::driver)
                .toList();
        return new WaitExplainer(use())
                .explain(new Waiters(
                        actors.stream()
                                .filter(actor -> lingering.contains(actor.spec().job())
                                        && actor.state() instanceof ActorRecord.Waiting)
                                .toList(),
                        groups.stream()
                                .filter(group -> lingering.contains(group.spec().job())
                                        && group.state() instanceof GroupRecord.Waiting)
                                .toList(),
                        List.of()));
    }

    /** The quota that may keep the job waiting although nodes have room. */
    private Optional<String> quota(ProcessId driver) {
        return jobs.stream()
                .filter(job -> job.driver().equals(driver) && job.jobShare().isCapped())
                .map(job -> job.jobShare().whyWaits())
                .findFirst();
    }

    /** For each node, what its actors and bundles leave free and what is missing. */
    private List<String> rooms(Demand demand) {
        var taken = taken();
        return view.nodes().stream()
                .map(node -> {
                    if (!demand.fitsIn(node.capacity()))
                        return node.name() + ": it has " + node.capacity().resources() + ", "
                                + Feasibility.lacks(demand, node.capacity());
                    if (view.draining(node.process()).isPresent())
                        return node.name() + ": it is being drained and accepts no new tasks";
                    Demand left = Amounts.left(node.capacity(), taken.getOrDefault(node.process(), Demand.NONE));
                    return node.name() + ": its actors and bundles leave " + left.resources()
                            + (demand.fitsIn(left) ? "" : ", " + Feasibility.lacks(demand, left));
                })
                .toList();
    }

    private TreeMap<ProcessId, Demand> taken() {
        var taken = new TreeMap<ProcessId, Demand>();
        for (ActorRecord actor : actors) {
            if (actor.spec().bundle().isPresent()) continue;
            actor.host().ifPresent(at -> taken.merge(at.node(), actor.spec().demand(), Amounts::sum));
        }
        for (GroupRecord group : groups) {
            List<ProcessId> nodes = group.hosts();
            for (int i = 0; i < nodes.size(); i++)
                taken.merge(nodes.get(i).node(), group.spec().bundles().get(i), Amounts::sum);
        }
        return taken;
    }

    private String names(List<ProcessId> nodes) {
        return nodes.stream().map(this::name).distinct().collect(Collectors.joining(", "));
    }

    private String name(ProcessId process) {
        return view.nameOf(process);
    }
}
