package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.NodeOffer;
import java.util.ArrayList;
import java.util.List;
import org.pcollections.TreePMap;

/**
 * The living nodes, each with the version of the view that first listed it. A process that knows one version needs only the later entries; the deaths tell it what to remove.
 *
 * <p>Cost: O(log n) for a change, O(changes) to collect what a process lacks.
 *
 * @param version all entries up to this version are here, unless their process is dead
 * @param byVersion one entry for each version. Only the entries from a snapshot without versions share one
 */
public record Membership(long version, TreePMap<ProcessId, Entry> byProcess, TreePMap<Long, List<Entry>> byVersion) {
    public static final Membership EMPTY = new Membership(0, TreePMap.empty(), TreePMap.empty());

    public record Entry(long version, ClusterView.Node host) {
        public ProcessId process() {
            return host.process();
        }
    }

    public Membership with(Entry entry) {
        if (byProcess.containsKey(entry.process())) return this;
        var same = new ArrayList<>(byVersion.getOrDefault(entry.version(), List.of()));
        same.add(entry);
        return new Membership(
                version, byProcess.plus(entry.process(), entry), byVersion.plus(entry.version(), List.copyOf(same)));
    }

    public Membership at(long newer) {
        return new Membership(newer, byProcess, byVersion);
    }

    Membership without(ProcessId process) {
        Entry entry = byProcess.get(process);
        if (entry == null) return this;
        List<Entry> rest = byVersion.getOrDefault(entry.version(), List.of()).stream()
                .filter(other -> !other.process().equals(process))
                .toList();
        return new Membership(
                version,
                byProcess.minus(process),
                rest.isEmpty() ? byVersion.minus(entry.version()) : byVersion.plus(entry.version(), rest));
    }

    /** The entries after version {@code known}, oldest first, up to about {@code limitBytes}. All entries of one version stay together. */
    List<Entry> since(long known, long limitBytes) {
        var entries = new ArrayList<Entry>();
        long bytes = 0;
        for (List<Entry> same : byVersion.tailMap(known, false).values()) {
            for (Entry entry : same) bytes += entry.host().bytes();
            if (bytes > limitBytes && !entries.isEmpty()) break;
            entries.addAll(same);
        }
        return entries;
    }

    /** The view with these nodes, executors and offers, and with those of the drains whose nodes live. */
    ClusterView view(List<Draining> draining, List<ClusterView.Executor> executors, List<NodeOffer> offers) {
        List<ClusterView.Node> nodes =
                byProcess.values().stream().map(Entry::host).toList();
        List<Draining> living = draining.stream()
                .filter(one -> byProcess.containsKey(one.node()))
                .toList();
        return new ClusterView(version, nodes, living, executors, List.of(), offers);
    }
}
