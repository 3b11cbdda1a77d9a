package io.mobula.cli.hosts;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.discovery.Inventory;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The options of {@code mobula cluster up} for a cluster on hosts.
 *
 * @param hosts hosts to add or to change. Those that the cluster has need not be named
 * @param control the number of control nodes; empty for as many as before, or three if a new cluster has three hosts
 * @param cpus empty for all CPUs of each host
 * @param overrides settings for every node, each as {@code KEY=VALUE}
 */
public record HostsRequest(
        ClusterFolder folder, List<HostEntry> hosts, OptionalInt control, OptionalDouble cpus, List<String> overrides) {
    private static final List<Integer> CONTROL_COUNTS = List.of(1, 3, 5);
    private static final int USUAL_CONTROL_COUNT = 3;

    HostSettings settings() {
        Stream<String> ofCpus = cpus.stream().mapToObj(count -> "node.cpus=" + count);
        return new HostSettings(
                folder, Stream.concat(overrides.stream(), ofCpus).toList());
    }

    /** The inventory before this request. That of a new cluster has no hosts yet. */
    Inventory inventory(HostSettings settings) {
        Inventory before =
                Inventory.read(folder).orElseGet(() -> new Inventory(List.of(), firstControlNodes(), settings.ports()));
        settings.requireNoOtherPorts(before.ports());
        if (control.isPresent() && control.getAsInt() != before.control().size())
            throw new CommandFailed(
                    "The cluster in %s has %s, not %d. Start it without --control, then change the number with `mobula cluster control add` or `remove`."
                            .formatted(
                                    folder.dir(),
                                    Counts.of(before.control().size(), "control node"),
                                    control.getAsInt()));
        return before;
    }

    /** The known hosts and the named ones. A known host keeps its user and its address unless others are given. */
    List<HostEntry> allHosts(Inventory before) {
        var byName = new LinkedHashMap<String, HostEntry>();
        for (HostEntry known : HostEntry.allOf(before)) byName.put(known.name(), known);
        for (HostEntry named : hosts)
            byName.merge(
                    named.name(),
                    named,
                    (known, _) -> new HostEntry(
                            named.destination().contains("@") ? named.destination() : known.destination(),
                            named.address().or(known::address)));
        return List.copyOf(byName.values());
    }

    private List<String> firstControlNodes() {
        int count = control.orElse(hosts.size() < USUAL_CONTROL_COUNT ? 1 : USUAL_CONTROL_COUNT);
        if (!CONTROL_COUNTS.contains(count) || count > hosts.size())
            throw new CommandFailed(
                    "--control %d is not possible with %s. Pass 1, 3 or 5, and at most the number of hosts."
                            .formatted(count, Counts.of(hosts.size(), "host")));
        return hosts.stream().limit(count).map(HostEntry::name).toList();
    }
}
