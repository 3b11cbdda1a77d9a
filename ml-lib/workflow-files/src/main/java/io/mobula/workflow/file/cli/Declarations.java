package io.mobula.workflow.file.cli;

import io.mobula.run.log.Claim;
import io.mobula.run.log.PoolShares;
import io.mobula.workflow.Pool;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The assets that a workflow produces and the pools that it uses. All workflows of a project share these names.
 *
 * @param pools the size of each pool in words
 */
record Declarations(SortedSet<String> assets, SortedMap<String, String> pools) {
    static final Declarations NONE = new Declarations(Collections.emptySortedSet(), Collections.emptySortedMap());

    static Declarations of(Collection<String> assets, List<Claim.Pool> pools) {
        var sizes = new TreeMap<String, String>();
        for (Claim.Pool pool : pools)
            sizes.merge(pool.name(), pool.size().toWords(), (one, other) -> one + " and " + other);
        return new Declarations(new TreeSet<>(assets), sizes);
    }

    /** The pools of a file, as its claim has them. */
    static List<Claim.Pool> poolsOf(LoadedFile file) {
        return file.pools().stream()
                .sorted(Comparator.comparing(Pool::name))
                .map(pool -> new Claim.Pool(pool.name(), new PoolShares.Size(pool.slots(), pool.interval())))
                .toList();
    }

    /** The assets and the sizes of pools that the earlier declarations lack. */
    Declarations without(Declarations earlier) {
        var added = new Declarations(new TreeSet<>(assets), new TreeMap<>(pools));
        added.assets.removeAll(earlier.assets);
        added.pools.entrySet().removeAll(earlier.pools.entrySet());
        return added;
    }

    List<String> changesFrom(Declarations earlier) {
        Declarations added = without(earlier);
        Declarations removed = earlier.without(this);
        var lines = new ArrayList<String>();
        added.assets.forEach(asset -> lines.add("+ asset " + asset));
        removed.assets.forEach(asset -> lines.add("- asset " + asset + " (its data and versions stay)"));
        added.pools.forEach((pool, size) -> lines.add(
                removed.pools.containsKey(pool)
                        ? "~ pool " + pool + ": " + removed.pools.get(pool) + " -> " + size
                        : "+ pool " + pool + ": " + size));
        for (String pool : removed.pools.keySet()) if (!pools.containsKey(pool)) lines.add("- pool " + pool);
        return lines;
    }
}
