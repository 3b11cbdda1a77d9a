package io.mobula.workflow.graph;

import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.StepPaths;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers the inputs of the steps of a graph that produce assets. A step passes on the assets that it produces; a step that
 * produces none passes on those that it reads and those that have reached it.
 *
 * <p>Thread safety: one thread wires it and calls {@link #infer}; afterwards any thread may read.
 */
public final class AssetFlow {
    /**
     * The wiring of a step.
     *
     * @param uses the nodes that the step itself reads or waits for, without those that only its parts use
     */
    private record Wired(List<String> uses, List<Subgraph> parts) {}

    /** A producing step within the inner workflow that the step {@code workflow} runs. */
    private record InnerProducer(String workflow, List<AssetRecipe> outputs) {}

    private final Map<String, Wired> steps = new HashMap<>();
    private final Set<String> producers = new HashSet<>();
    private final Set<String> blocks = new HashSet<>();
    private final Map<String, Map<String, InputMapping>> readers = new HashMap<>();
    /** For each step, or inner workflow, the assets that it makes. Only those of an inner workflow have their inputs. */
    private final Map<String, List<AssetRecipe>> outputs = new LinkedHashMap<>();

    private final List<Consumer<Map<CodeKey, String>>> code = new ArrayList<>();

    /** For each node, the entries with the versions that it passes on, such as {@code load!made}. */
    private final Map<String, Set<String>> passed = new HashMap<>();

    private final Map<String, Set<String>> received = new HashMap<>();

    /** The producers whose versions the inner workflows pass on, by their entries such as {@code inner/load!made}. */
    private final Map<String, InnerProducer> innerProducers = new LinkedHashMap<>();

    private final Map<String, List<AssetRecipe>> lastOutputs = new LinkedHashMap<>();

    public void addStep(String id, List<String> uses, List<Subgraph> parts) {
        steps.put(id, new Wired(uses, parts));
    }

    public void addProducer(String id, Supplier<List<TaskAssets.Output>> outputs) {
        producers.add(id);
        code.add(all -> outputs.get().forEach(output -> all.put(CodeKey.ofCode(id, output.name()), output.code())));
    }

    public void addReader(String id, Map<String, InputMapping> inputs) {
        readers.put(id, inputs);
    }

    public void addOutput(String id, String asset, Optional<PartitionSet> partitions) {
        outputs.computeIfAbsent(id, _ -> new ArrayList<>()).add(new AssetRecipe(asset, id, partitions, Map.of()));
    }

    /** @param last the {@link #lastOutputs} of the inner workflow */
    public void addWorkflow(
            String id,
            Supplier<Map<CodeKey, String>> innerCode,
            List<AssetRecipe> recipes,
            Map<String, List<AssetRecipe>> last) {
        last.forEach((entry, made) -> innerProducers.put(id + "/" + entry, new InnerProducer(id, made)));
        outputs.put(id, recipes);
        code.add(all -> innerCode.get().forEach((key, version) -> all.put(key.within(id), version)));
    }

    /** The assets that a step or an inner workflow makes. */
    List<String> assetsOf(String id) {
        return outputs.getOrDefault(id, List.of()).stream()
                .map(AssetRecipe::asset)
                .toList();
    }

    /** The assets from which an inner workflow makes its own; none for other steps. */
    Stream<String> inputsOfInnerWorkflow(String id) {
        return outputs.getOrDefault(id, List.of()).stream().flatMap(recipe -> recipe.inputs().keySet().stream());
    }

    /** Call it when the whole graph is wired. */
    public void infer(Subgraph root, SliceGraph links) {
        if (producers.isEmpty() && innerProducers.isEmpty()) return;
        walk(root, Set.of());
        for (String entry : afterPart(root, ""))
            if (entry.endsWith(TaskAssets.MADE)) lastOutputs.put(entry, madeIn(entry));
        if (!innerProducers.isEmpty()) dropInputsThatCannotBeFresh(root, links);
    }

    /** The assets that this graph passes on as an inner workflow, by the entries of their steps. */
    public Map<String, List<AssetRecipe>> lastOutputs() {
        return lastOutputs;
    }

    private List<AssetRecipe> madeIn(String entry) {
        InnerProducer inner = innerProducers.get(entry);
        return inner == null ? outputs.getOrDefault(StepPaths.owner(entry), List.of()) : inner.outputs();
    }

    /**
     * A refresh runs an inner workflow again for each run that needs its result. So several readers of that result, or the
     * partitions of one reader, would make each other stale for ever. So would the assets of a cycle.
     */
    private void dropInputsThatCannotBeFresh(Subgraph root, SliceGraph links) {
        Set<String> read = links.readResults(root);
        Map<String, Set<String>> inputs = recipes().stream()
                .collect(Collectors.toMap(
                        AssetRecipe::asset, recipe -> recipe.inputs().keySet()));
        innerProducers.forEach((entry, inner) -> {
            List<String> receivers = received.keySet().stream()
                    .filter(id -> received.getOrDefault(id, Set.of()).contains(entry))
                    .toList();
            boolean isShared = read.contains(inner.workflow())
                    && receivers.stream().map(this::wholeStep).distinct().count() > 1;
            Set<String> earlier = Reachable.from(assetsOf(inner.workflow()), List.of(inputs));
            Optional<PartitionSet> partitions = inner.outputs().getFirst().partitions();
            for (String id : receivers)
                if (isShared
                        || outputs.getOrDefault(id, List.of()).stream()
                                .anyMatch(made -> earlier.contains(made.asset())
                                        || !made.partitions().equals(partitions)))
                    Objects.requireNonNull(received.get(id)).remove(entry);
        });
    }

    /**
     * The entries whose versions are inputs of a step.
     *
     * @param path the step's path in its run, which is longer than its id within an inner workflow
     */
    public List<String> sources(String id, String path) {
        if (!received.containsKey(id)) return List.of();
        String label = StepPaths.label(path);
        String outer = label.substring(0, label.length() - id.length());
        return received.get(id).stream().map(entry -> outer + entry).toList();
    }

    /** The inputs that reach a step from the steps before it, with their mappings. */
    public Map<String, InputMapping> inferred(String id) {
        var inputs = new TreeMap<String, InputMapping>();
        for (String entry : received.getOrDefault(id, Set.of())) {
            String source = StepPaths.owner(entry);
            if (entry.endsWith(TaskAssets.READ)) inputs.putAll(readers.getOrDefault(source, Map.of()));
            else madeIn(entry).forEach(made -> inputs.putIfAbsent(made.asset(), InputMapping.MATCHING));
        }
        return inputs;
    }

    /** One recipe for each asset, in the order of the wiring. The inputs of all steps that produce it count. */
    public List<AssetRecipe> recipes() {
        var all = new LinkedHashMap<String, AssetRecipe>();
        outputs.forEach((id, made) -> made.forEach(output -> {
            var inputs = new TreeMap<>(output.inputs());
            inputs.putAll(inferred(id));
            inputs.putAll(readers.getOrDefault(id, Map.of()));
            AssetRecipe earlier = all.get(output.asset());
            if (earlier != null) earlier.inputs().forEach(inputs::putIfAbsent);
            all.put(output.asset(), new AssetRecipe(output.asset(), wholeStep(id), output.partitions(), inputs));
        }));
        return List.copyOf(all.values());
    }

    /** The step itself, or the map, loop or branch around it, which runs only as a whole. */
    private String wholeStep(String id) {
        for (int end = id.indexOf('/'); end > 0; end = id.indexOf('/', end + 1))
            if (!blocks.contains(id.substring(0, end))) return id.substring(0, end);
        return id;
    }

    /** The partitions of this asset or, without one, of the first partitioned asset of the graph. */
    public Optional<PartitionSet> partitions(Optional<String> asset) {
        return outputs.values().stream()
                .flatMap(List::stream)
                .filter(output -> asset.map(output.asset()::equals).orElse(true))
                .flatMap(output -> output.partitions().stream())
                .findFirst();
    }

    /** The version of the code of each step that produces an asset. */
    public Map<CodeKey, String> code() {
        var all = new TreeMap<CodeKey, String>(CodeKey.ORDER);
        code.forEach(step -> step.accept(all));
        return all;
    }

    /** @param outer the entries that reach the map, block, branch or loop around the nodes */
    private void walk(Subgraph graph, Set<String> outer) {
        graph.parameters().forEach(id -> passed.put(id, outer));
        for (GraphNode node : graph.nodes()) {
            Wired wired = steps.getOrDefault(node.id(), new Wired(node.dependencies(), List.of()));
            boolean isFirst = node.steps().stream().noneMatch(graph.dependents()::containsKey);
            var in = new LinkedHashSet<>(isFirst ? outer : Set.of());
            wired.uses().forEach(id -> in.addAll(passed.get(id)));
            if (node.kind().equals(Optional.of(Graph.Kind.BLOCK))) blocks.add(node.id());
            wired.parts().forEach(part -> walk(part, in));
            passed.put(node.id(), wired.parts().isEmpty() ? afterStep(node.id(), in) : afterParts(node, wired.parts()));
        }
    }

    private Set<String> afterStep(String id, Set<String> in) {
        if (producers.contains(id)) {
            received.put(id, in);
            return Set.of(id + TaskAssets.MADE);
        }
        if (readers.containsKey(id)) in.add(id + TaskAssets.READ);
        innerProducers.forEach((entry, inner) -> {
            if (inner.workflow().equals(id)) in.add(entry);
        });
        return in;
    }

    /** The entries that reach the result, and those from within that reach another last step. Handlers do not count. */
    private Set<String> afterParts(GraphNode node, List<Subgraph> parts) {
        var out = new LinkedHashSet<String>();
        for (Subgraph part : node.kind().equals(Optional.of(Graph.Kind.BLOCK)) ? parts.subList(0, 1) : parts)
            out.addAll(afterPart(part, node.id()));
        return out;
    }

    private Set<String> afterPart(Subgraph part, String container) {
        var out = new LinkedHashSet<>(Objects.requireNonNull(passed.get(part.result())));
        for (GraphNode inner : part.nodes())
            if (part.dependentsOf(inner.id()).isEmpty())
                Objects.requireNonNull(passed.get(inner.id())).stream()
                        .filter(entry -> StepPaths.isWithin(entry, container))
                        .forEach(out::add);
        return out;
    }
}
