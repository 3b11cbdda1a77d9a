package io.mobula.core.waiting;

import io.mobula.core.host.HostResourceUsers;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tasks that use the resources of some nodes, as the nodes report them.
 *
 * @param reserved the resources of the running tasks together
 * @param actors actors that were assigned to these nodes and still wait for their resources
 * @param groups placement groups that were assigned to these nodes and still wait for their resources
 * @param limited for each job whose work waits for its project's quota or share, the reason in words
 */
public record ResourceUsers(
        List<RunningTasks> running,
        Demand reserved,
        Set<ActorId> actors,
        Set<GroupId> groups,
        Map<ProcessId, String> limited) {
    public static final ResourceUsers NONE = new ResourceUsers(List.of(), Demand.NONE, Set.of(), Set.of(), Map.of());

    public ResourceUsers {
        running = List.copyOf(running);
        actors = Set.copyOf(actors);
        groups = Set.copyOf(groups);
    }

    public static ResourceUsers of(ProcessId node, HostResourceUsers host) {
        List<RunningTasks> running = host.running().entrySet().stream()
                .map(of -> new RunningTasks(node, of.getKey(), of.getValue()))
                .toList();
        Demand reserved = Amounts.sum(List.copyOf(host.reserved().values()));
        return new ResourceUsers(running, reserved, host.actors(), host.groups(), host.limited());
    }

    public ResourceUsers and(ResourceUsers other) {
        var allRunning = new ArrayList<>(running);
        allRunning.addAll(other.running);
        var allActors = new HashSet<>(actors);
        allActors.addAll(other.actors);
        var allGroups = new HashSet<>(groups);
        allGroups.addAll(other.groups);
        var allLimited = new HashMap<>(limited);
        allLimited.putAll(other.limited);
        return new ResourceUsers(allRunning, Amounts.sum(reserved, other.reserved), allActors, allGroups, allLimited);
    }
}
