package io.mobula.workflow.file;

import io.mobula.api.Task;
import io.mobula.workflow.Asset;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.GraphTask;
import io.mobula.workflow.Out;
import io.mobula.workflow.PartitionMapping;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The assets that a task produces, reads or checks. */
record AssetOptions(List<Asset> produces, List<String> reads, Optional<Check> check, Partitioning partitioning) {
    static final List<String> KEYS = List.of("produces", "reads", "checks");
    static final AssetOptions NONE =
            new AssetOptions(List.of(), List.of(), Optional.empty(), new Partitioning(false, Map.of()));

    record Check(String asset, CheckLevel level) {}

    /** @param mappings for the inputs that state one */
    record Partitioning(boolean producesPartitions, Map<String, PartitionMapping> mappings) {}

    static AssetOptions read(YamlNode step, ValueReader values) {
        Problems problems = values.problems();
        problems.check(() -> step.exclude("checks", "produces"));
        problems.check(() -> step.exclude("checks", "reads"));
        var reads = new TreeSet<String>();
        var mappings = new TreeMap<String, PartitionMapping>();
        each(step, "reads", problems, node -> {
            String asset = name(node.isMapping() ? node.get("asset") : node, values);
            if (node.isMapping()) {
                problems.allow(node, List.of("asset", "partitions"));
                if (mappings.containsKey(asset) && node.has("partitions"))
                    throw node.mistake("the step reads this asset with two mappings. Use one that covers both");
                node.field("partitions").ifPresent(field -> mappings.put(asset, PartitionReader.mapping(field)));
            }
            reads.add(asset);
        });
        var partitions = new HashSet<Optional<Object>>();
        each(step, "produces", problems, node -> {
            if (partitions.add(partitionsAsWritten(node)) && partitions.size() > 1)
                throw node.mistake(
                        "the assets of one step need the same \"partitions\". Give this one a step of its own");
        });
        boolean isByFile = partitions.stream()
                .anyMatch(written -> written.orElse(null) instanceof Map<?, ?> keys && keys.containsKey("files"));
        for (String key : isByFile ? List.of("outputs", "artifacts", "model") : List.<String>of())
            step.find(key)
                    .ifPresent(node ->
                            problems.add(node.mistake("a step for each file has no result. Let it write into out/")));
        return new AssetOptions(
                produced(step, values),
                List.copyOf(reads),
                problems.read(step, "checks", node -> {
                    if (!node.isMapping()) return new Check(name(node, values), CheckLevel.BLOCK);
                    problems.allow(node, List.of("asset", "level"));
                    return new Check(
                            name(node.get("asset"), values),
                            node.find("level")
                                    .map(level -> level.constant(CheckLevel.class))
                                    .orElse(CheckLevel.BLOCK));
                }),
                new Partitioning(partitions.stream().anyMatch(Optional::isPresent), mappings));
    }

    private static Optional<Object> partitionsAsWritten(YamlNode asset) {
        return asset.isMapping() ? asset.find("partitions").map(YamlNode::data) : Optional.empty();
    }

    /** A step that produces nothing has the partition of its run. */
    boolean mayHavePartition() {
        return produces.isEmpty() || partitioning.producesPartitions();
    }

    private static List<Asset> produced(YamlNode step, ValueReader values) {
        var byName = new TreeMap<String, Asset>();
        each(step, "produces", values.problems(), node -> {
            Asset asset = node.isMapping() ? withOptions(node, values) : Asset.named(name(node, values));
            byName.put(asset.name(), asset);
        });
        return List.copyOf(byName.values());
    }

    private static Asset withOptions(YamlNode node, ValueReader values) {
        Problems problems = values.problems();
        problems.allow(node, List.of("asset", "max-age", "new-each-time", "partitions"));
        Asset whole = Asset.named(name(node.get("asset"), values));
        Asset named = node.field("partitions")
                .flatMap(field -> problems.attempt(() -> new PartitionReader(values).partitions(field)))
                .map(whole::partitions)
                .orElse(whole);
        Asset asset = problems.read(node, "max-age", age -> named.maxAge(age.duration()))
                .orElse(named);
        return problems.read(node, "new-each-time", YamlNode::flag).orElse(false) ? asset.newEachTime() : asset;
    }

    /** Reads each asset under a key, which has one or a list. */
    private static void each(YamlNode step, String key, Problems problems, Consumer<YamlNode> reader) {
        Optional<YamlNode> single = step.find(key).filter(YamlNode::isMapping);
        if (single.isPresent()) problems.check(() -> reader.accept(single.get()));
        else problems.eachItem(step, key, reader);
    }

    private static String name(YamlNode node, ValueReader values) {
        return node.checked(() -> Asset.named(values.fixed(node)).name());
    }

    AssetOptions reading(List<String> more) {
        List<String> all =
                Stream.concat(reads.stream(), more.stream()).distinct().sorted().toList();
        return new AssetOptions(produces, all, check, partitioning);
    }

    GraphTask declare(GraphTask task) {
        GraphTask declared = task.produces(produces.toArray(Asset[]::new)).reads(reads.toArray(String[]::new));
        for (var input : partitioning.mappings().entrySet())
            declared = declared.reads(input.getKey(), input.getValue());
        return declared;
    }

    Out<?> run(GraphTask task, Task<?> body) {
        return check.isPresent()
                ? task.check(check.get().asset(), check.get().level(), body)
                : declare(task).run(body);
    }
}
