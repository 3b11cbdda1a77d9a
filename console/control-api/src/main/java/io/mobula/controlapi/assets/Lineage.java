package io.mobula.controlapi.assets;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the relatives of assets. There may be cycles. Pure. */
final class Lineage {
    private final Map<String, List<String>> inputs;
    private final Map<String, List<String>> readers = new HashMap<>();

    Lineage(Map<String, List<String>> inputs) {
        this.inputs = inputs;
        inputs.keySet().stream()
                .sorted()
                .forEach(reader -> inputsOf(reader)
                        .forEach(input -> readers.computeIfAbsent(input, _ -> new ArrayList<>())
                                .add(reader)));
    }

    /** The asset, all that it is made from and all that is made from it, the nearest first. */
    List<String> around(String asset) {
        return Stream.of(distances(asset, this::inputsOf), distances(asset, this::readersOf))
                .flatMap(found -> found.entrySet().stream())
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
    }

    /** Divides assets into groups that are connected within themselves, the largest first. Neighbours come early in each. */
    List<List<String>> groups(Collection<String> assets) {
        Set<String> chosen = Set.copyOf(assets);
        var grouped = new HashSet<String>();
        var groups = new ArrayList<List<String>>();
        for (String first : assets) {
            if (grouped.contains(first)) continue;
            Set<String> group = distances(
                            first,
                            asset -> Stream.concat(inputsOf(asset).stream(), readersOf(asset).stream())
                                    .filter(chosen::contains)
                                    .toList())
                    .keySet();
            grouped.addAll(group);
            groups.add(List.copyOf(group));
        }
        groups.sort(Comparator.comparingInt(group -> -group.size()));
        return groups;
    }

    /** Puts each asset after its inputs, as far as cycles allow. Recurses as deep as the list is long. */
    List<String> inputsFirst(List<String> assets) {
        var open = new HashSet<>(assets);
        var sorted = new LinkedHashSet<String>();
        assets.forEach(asset -> visit(asset, open, sorted));
        return List.copyOf(sorted);
    }

    private void visit(String asset, Set<String> open, Set<String> sorted) {
        if (!open.remove(asset)) return;
        inputsOf(asset).forEach(input -> visit(input, open, sorted));
        sorted.add(asset);
    }

    List<String> inputsOf(String asset) {
        return inputs.getOrDefault(asset, List.of());
    }

    private List<String> readersOf(String asset) {
        return readers.getOrDefault(asset, List.of());
    }

    private static Map<String, Integer> distances(String start, Function<String, List<String>> neighbours) {
        var found = new LinkedHashMap<>(Map.of(start, 0));
        for (var open = new ArrayDeque<>(List.of(start)); !open.isEmpty(); ) {
            String asset = open.remove();
            int distance = found.getOrDefault(asset, 0) + 1;
            for (String next : neighbours.apply(asset)) if (found.putIfAbsent(next, distance) == null) open.add(next);
        }
        return found;
    }
}
