package io.mobula.core.durable;

import io.mobula.core.message.DurableValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A set of durable values, indexed by the nodes that must keep them according to {@link CopyRules}.
 *
 * <p>Cost: a new value costs a pass over the nodes, and a change of the nodes a pass over the values.
 */
public final class KeeperTable {
    private final Map<String, Entry> byHash = new HashMap<>();

    /** For the name of each node, the hashes of the values that it must keep. */
    private final Map<String, NavigableSet<String>> byKeeper = new HashMap<>();

    private static final class Entry {
        final DurableValue value;
        List<String> keepers = List.of();

        /** How many more times the value was added than removed. */
        int uses;

        Entry(DurableValue value) {
            this.value = value;
        }
    }

    /** Adds one use of the value. */
    public void add(DurableValue value) {
        Entry entry = byHash.computeIfAbsent(value.sha256(), _ -> new Entry(value));
        if (entry.uses++ == 0) assign(entry, CopyRules.keepers(value, byKeeper.keySet()));
    }

    /** Removes one use of the value. The value leaves the table with its last use. */
    public void remove(DurableValue value) {
        Entry entry = byHash.get(value.sha256());
        if (entry == null || --entry.uses > 0) return;
        assign(entry, List.of());
        byHash.remove(value.sha256());
    }

    /** Divides the values among the nodes with these names. */
    public void setNodes(Set<String> nodes) {
        if (nodes.equals(byKeeper.keySet())) return;
        List<String> joined =
                nodes.stream().filter(name -> !byKeeper.containsKey(name)).toList();
        byKeeper.keySet().retainAll(nodes);
        for (String name : joined) byKeeper.put(name, new TreeSet<>());
        for (Entry entry : byHash.values()) {
            // Only a new node can displace a keeper that stays.
            var candidates = new ArrayList<>(joined);
            candidates.addAll(entry.keepers);
            assign(entry, CopyRules.keepers(entry.value, nodes.containsAll(entry.keepers) ? candidates : nodes));
        }
    }

    public Optional<DurableValue> find(String sha256) {
        return Optional.ofNullable(byHash.get(sha256)).map(entry -> entry.value);
    }

    /** The values that the node must keep and whose hashes sort after {@code after}, in that order. Valid until the table changes. */
    public Stream<DurableValue> keptBy(String node, String after) {
        NavigableSet<String> kept = byKeeper.get(node);
        return kept == null
                ? Stream.empty()
                : kept.tailSet(after, false).stream().flatMap(sha256 -> find(sha256).stream());
    }

    private void assign(Entry entry, List<String> keepers) {
        if (keepers.equals(entry.keepers)) return;
        for (String before : entry.keepers) {
            NavigableSet<String> kept = byKeeper.get(before);
            if (kept != null) kept.remove(entry.value.sha256());
        }
        for (String keeper : keepers) byKeeper.get(keeper).add(entry.value.sha256());
        entry.keepers = keepers;
    }
}
