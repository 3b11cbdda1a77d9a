package io.mobula.workflow.file;

import io.mobula.yaml.YamlNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds, among the steps of one group, those that produce the assets which a step reads or checks. */
final class AssetOrder {
    static final AssetOrder NONE = new AssetOrder(Map.of());

    private final Map<String, Set<String>> producers = new HashMap<>();

    AssetOrder(Map<String, YamlNode.Field> steps) {
        steps.forEach((name, step) -> assets(step.value(), List.of("produces"))
                .forEach(asset ->
                        producers.computeIfAbsent(asset, _ -> new TreeSet<>()).add(name)));
    }

    /** The names of the other steps for which this one must wait. */
    Set<String> before(YamlNode.Field step) {
        var names = new TreeSet<String>();
        assets(step.value(), List.of("reads", "checks", "table"))
                .forEach(asset -> names.addAll(producers.getOrDefault(asset, Set.of())));
        names.remove(step.key().text());
        return names;
    }

    /** The assets under these keys of a step and of the steps within it. The readers of the steps report mistakes. */
    private static Stream<String> assets(YamlNode step, List<String> keys) {
        if (!step.isMapping()) return Stream.empty();
        return Stream.concat(
                keys.stream().flatMap(key -> step.find(key).stream()).flatMap(AssetOrder::names),
                StepOrder.innerSteps(step).stream().flatMap(inner -> assets(inner.value(), keys)));
    }

    private static Stream<String> names(YamlNode node) {
        if (node.isSingle()) return Stream.of(node.text());
        Stream<YamlNode> parts = node.isMapping()
                ? Stream.of("asset", "read", "join").flatMap(key -> node.find(key).stream())
                : node.items().stream();
        return parts.flatMap(AssetOrder::names);
    }
}
