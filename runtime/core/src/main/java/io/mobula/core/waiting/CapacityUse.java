package io.mobula.core.waiting;

import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The tasks, actors and groups that hold resources of a cluster at one moment.
 *
 * @param running tasks on those nodes that were asked; actors and groups are known without asking
 * @param jobs by their drivers; a job that is missing is called by its driver's id
 */
public record CapacityUse(
        Nodes nodes,
        ClusterView view,
        Collection<ActorRecord> actors,
        Collection<GroupRecord> groups,
        List<RunningTasks> running,
        Map<ProcessId, JobNote> jobs) {
    /** Whether more capacity can come. */
    public enum Nodes {
        /** Nodes may join. */
        MAY_JOIN,
        /** No node can join, because the program runs on an embedded node. */
        EMBEDDED
    }

    public CapacityUse {
        actors = List.copyOf(actors);
        groups = List.copyOf(groups);
        running = List.copyOf(running);
        jobs = Map.copyOf(jobs);
    }

    /** A node or a bundle, with the actors and placement groups that hold its resources. */
    record Site(ProcessId node, String name, Demand capacity, List<Holder> holders) {
        Demand left() {
            return Amounts.left(
                    capacity, Amounts.sum(holders.stream().map(Holder::demand).toList()));
        }

        /** Whether the demand fits beside the holders, with a fraction of a GPU on one device. */
        boolean hasRoom(Demand demand) {
            if (!demand.fitsIn(left())) return false;
            if (demand.gpus() == 0) return true;
            long[] room = GpuDevices.room(capacity.gpus());
            GpuDevices.takeAll(
                    room, holders.stream().map(holder -> holder.demand().gpus()).toList());
            return GpuDevices.fits(room, demand.gpus());
        }
    }

    /** The resources of the nodes that accept new work, without those of actors, groups and these tasks. */
    public Demand freeBeside(Demand ofTasks) {
        return Amounts.left(Amounts.sum(openNodes().stream().map(Site::left).toList()), ofTasks);
    }

    /** Nodes that accept new work. */
    List<Site> openNodes() {
        return view.nodes().stream()
                .filter(node -> view.draining(node.process()).isEmpty())
                .map(node -> new Site(node.process(), node.name(), node.capacity(), holdersOn(node.process())))
                .toList();
    }

    private List<Holder> holdersOn(ProcessId node) {
        var holders = new ArrayList<Holder>();
        for (ActorRecord actor : actors)
            if (actor.spec().bundle().isEmpty()
                    && place(actor).filter(node::equals).isPresent()) holders.add(Holder.of(actor));
        for (GroupRecord group : groups) {
            List<ProcessId> places = places(group);
            for (int i = 0; i < places.size(); i++)
                if (places.get(i).node().equals(node))
                    holders.add(Holder.of(group.spec(), group.spec().bundles().get(i)));
        }
        return holders;
    }

    /** The reserved bundle; empty while its group waits. */
    Optional<Site> bundle(BundleId id) {
        return groups.stream()
                .filter(group -> group.id().equals(id.group()) && group.state() instanceof GroupRecord.Ready)
                .map(group -> new Site(
                        places(group).get(id.index()).node(),
                        id.toString(),
                        group.spec().bundles().get(id.index()),
                        actors.stream()
                                .filter(actor -> actor.spec().bundle().equals(Optional.of(id))
                                        && place(actor).isPresent())
                                .map(Holder::of)
                                .toList()))
                .findFirst();
    }

    private static Optional<ProcessId> place(ActorRecord actor) {
        return actor.host().map(ProcessId::node);
    }

    private static List<ProcessId> places(GroupRecord group) {
        return group.hosts();
    }
}
