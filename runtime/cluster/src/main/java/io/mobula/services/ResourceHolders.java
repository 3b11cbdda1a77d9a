package io.mobula.services;

import io.mobula.attach.message.DirectoryListing;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.host.HostResourceUsers;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.report.NodeUse;
import io.mobula.report.NodeUse.Holder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the tasks, actors and placement groups that hold the resources of a node. Pure. */
final class ResourceHolders {
    private ResourceHolders() {}

    /**
     * Tasks and actors inside a bundle are left out, because their group holds the resources.
     *
     * @param hosts the reports of the node's processes
     */
    static List<Holder> on(ProcessId node, List<HostResourceUsers> hosts, Optional<DirectoryListing> listing) {
        var holders = new ArrayList<Holder>();
        for (HostResourceUsers host : hosts)
            new TreeMap<>(host.running())
                    .forEach((job, tasks) -> holders.add(new Holder(
                            Holder.Kind.TASKS,
                            job.toString(),
                            Optional.empty(),
                            Optional.empty(),
                            tasks,
                            amounts(host.reserved().getOrDefault(job, Demand.NONE)))));
        for (ActorRecord actor : listing.map(DirectoryListing::actors).orElse(List.of()))
            if (hosts.stream().noneMatch(host -> host.actors().contains(actor.id())))
                actor(node, actor).ifPresent(holders::add);
        for (GroupRecord group : listing.map(DirectoryListing::groups).orElse(List.of()))
            if (hosts.stream().noneMatch(host -> host.groups().contains(group.id())))
                group(node, group).ifPresent(holders::add);
        return holders;
    }

    private static Optional<Holder> actor(ProcessId node, ActorRecord actor) {
        boolean here = actor.host().filter(at -> at.node().equals(node)).isPresent();
        if (!here || actor.spec().bundle().isPresent()) return Optional.empty();
        return Optional.of(new Holder(
                        Holder.Kind.ACTOR,
                        actor.spec().job().toString(),
                        Optional.of(actor.id().toString()),
                        name(actor.spec().name()),
                        1,
                        amounts(actor.spec().demand())))
                .filter(holder -> !holder.resources().isEmpty());
    }

    private static Optional<Holder> group(ProcessId node, GroupRecord group) {
        List<ProcessId> places = group.hosts();
        List<Demand> bundles = IntStream.range(0, places.size())
                .filter(index -> places.get(index).node().equals(node))
                .mapToObj(index -> group.spec().bundles().get(index).resources())
                .toList();
        if (bundles.isEmpty()) return Optional.empty();
        return Optional.of(new Holder(
                Holder.Kind.PLACEMENT_GROUP,
                group.spec().job().toString(),
                Optional.of(group.id().toString()),
                name(group.spec().name()),
                bundles.size(),
                amounts(Amounts.sum(bundles))));
    }

    private static Optional<String> name(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    private static Map<String, Double> amounts(Demand demand) {
        var amounts = new TreeMap<String, Double>();
        for (Demand.Amount amount : demand.resources().amounts())
            if (amount.units() > 0) amounts.put(amount.resource(), amount.units() / (double) Demand.UNIT);
        return amounts;
    }

    /** Shows at most the capacity as used, although tasks may run on CPUs that a waiting actor has lent. */
    static List<NodeUse.Resource> use(Demand capacity, List<Holder> holders) {
        var resources = new ArrayList<NodeUse.Resource>();
        amounts(capacity).forEach((name, total) -> {
            double used = holders.stream()
                    .mapToDouble(holder -> holder.resources().getOrDefault(name, 0.0))
                    .sum();
            resources.add(new NodeUse.Resource(name, Math.min(used, total), total));
        });
        return resources;
    }
}
