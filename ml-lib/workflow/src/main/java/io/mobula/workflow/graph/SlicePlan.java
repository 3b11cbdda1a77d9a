package io.mobula.workflow.graph;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.StepPaths;
import io.mobula.workflow.Graph;
import io.mobula.workflow.graph.SliceGraph.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the steps that a slice leaves out. Cost: linear in the nodes and their links. */
public final class SlicePlan {
    private static final int MAX_LISTED = 20;

    private final StoredSlice slice;
    private final Map<String, Node> nodes;
    private final Map<String, List<Node>> producers = new HashMap<>();
    private final Map<String, List<Node>> checks = new HashMap<>();

    private final Set<String> running = new HashSet<>();
    private final Set<String> waitedFor = new HashSet<>();
    private final Set<String> needed = new HashSet<>();
    private final Map<String, LeftOutSteps.Earlier> reused = new HashMap<>();
    /** A queue in place of recursion, because a chain may have thousands of steps. */
    private final Deque<Runnable> work = new ArrayDeque<>();

    /** Throws {@link IllegalArgumentException} if the slice names a step or an asset that the graph lacks. */
    public SlicePlan(StoredSlice slice, SliceGraph graph, Subgraph root, AssetFlow assets) {
        this.slice = slice;
        this.nodes = graph.layOut(root, assets.code().keySet());
        for (Node node : nodes.values()) {
            node.produces()
                    .forEach(asset -> producers
                            .computeIfAbsent(asset, _ -> new ArrayList<>())
                            .add(node));
            node.checks()
                    .forEach(asset -> checks.computeIfAbsent(asset, _ -> new ArrayList<>())
                            .add(node));
        }
        slice.from().forEach(this::checkStep);
        for (String asset :
                Stream.concat(slice.upTo().stream(), slice.only().stream()).toList())
            if (!producers.containsKey(asset))
                throw new IllegalArgumentException(
                        "No step produces asset '" + asset + "'. The workflow produces " + listed(producers.keySet()));
        if (slice.isMissingOnly() && producers.isEmpty())
            throw new IllegalArgumentException(
                    "No step produces an asset, so nothing can be missing. Declare them with produces");
    }

    private void checkStep(String path) {
        if (nodes.containsKey(path) && nodes.get(path).kind().isPresent()) return;
        Optional<Node> whole = SliceGraph.around(path, nodes).filter(step -> !isTask(step));
        List<String> steps =
                nodes.values().stream().filter(Node::isStep).map(Node::id).toList();
        throw new IllegalArgumentException("A slice cannot begin at '" + PrintableText.of(path) + "'. "
                + whole.map(step -> "Step " + step.id() + " runs only as a whole: begin there")
                        .orElse("The steps are " + listed(steps)));
    }

    private static String listed(Collection<String> names) {
        if (names.isEmpty()) return "none";
        return String.join(", ", new TreeSet<>(names).stream().limit(MAX_LISTED).toList())
                + (names.size() > MAX_LISTED ? ", …" : "");
    }

    /** Records the choice in the run. Fails the run if a step of the slice needs something that cannot be had. */
    public void apply(Scope scope) {
        Set<String> chosen = new HashSet<>(nodes.keySet());
        if (!slice.upTo().isEmpty()) chosen.retainAll(before(producing(slice.upTo())));
        if (!slice.only().isEmpty()) chosen.retainAll(producing(slice.only()));
        if (!slice.from().isEmpty())
            chosen.retainAll(after(
                    node -> slice.from().stream().anyMatch(path -> StepPaths.isWithin(node.id(), path))));
        if (nodes.values().stream().noneMatch(node -> node.isStep() && chosen.contains(node.id())))
            throw LeftOutSteps.refusal(
                    "the slice '" + slice + "' has no step. Its beginning must come before its assets");
        if (slice.isMissingOnly())
            chosen.retainAll(after(node -> chosen.contains(node.id())
                    && !node.produces().stream().allMatch(asset -> LeftOutSteps.exists(scope, asset))));
        for (Node node : nodes.values()) if (node.isStep() && chosen.contains(node.id())) run(scope, node);
        while (!work.isEmpty()) work.remove().run();

        var leftOut = new LinkedHashMap<String, Optional<LeftOutSteps.Earlier>>();
        var entries = new LinkedHashMap<String, List<String>>();
        for (Node node : nodes.values()) {
            if (node.kind().isEmpty() || running.contains(node.id())) continue;
            leftOut.put(node.id(), Optional.ofNullable(reused.get(node.id())));
            entries.putAll(node.entries());
        }
        LeftOutSteps.of(scope).choose(scope, leftOut, entries);
    }

    private Set<String> producing(List<String> assets) {
        var ids = new HashSet<String>();
        assets.forEach(asset -> producers.getOrDefault(asset, List.of()).forEach(node -> ids.add(node.id())));
        return ids;
    }

    private Set<String> before(Set<String> last) {
        var ids = new HashSet<>(last);
        for (Node node : List.copyOf(nodes.values()).reversed()) if (ids.contains(node.id())) ids.addAll(node.after());
        return ids;
    }

    private Set<String> after(Predicate<Node> isFirst) {
        var ids = new HashSet<String>();
        for (Node node : nodes.values())
            if (node.after().stream().anyMatch(ids::contains) || isFirst.test(node)) ids.add(node.id());
        return ids;
    }

    /** Adds a step or a block to the slice, with all that it needs. */
    private void run(Scope scope, Node node) {
        if (!running.add(node.id())) return;
        work.add(() -> {
            known(node.block().stream()).forEach(block -> run(scope, block));
            known(node.reads().stream()).forEach(read -> need(scope, read, node));
            if (node.isStep()) known(node.after().stream()).forEach(earlier -> waitFor(scope, earlier, node));
            for (String asset : node.produces())
                checks.getOrDefault(asset, List.of()).forEach(check -> run(scope, check));
        });
    }

    /** Steps without assets prepare the steps after them, so they run too. The assets of the others must exist. */
    private void waitFor(Scope scope, Node earlier, Node step) {
        if (running.contains(earlier.id()) && earlier.isStep()) return;
        if (!waitedFor.add(earlier.id())) return;
        for (String asset : earlier.produces())
            if (!LeftOutSteps.exists(scope, asset))
                throw LeftOutSteps.refusal(
                        "step %s comes after step %s, which is outside the slice, and whose asset '%s' is missing or blocked. Make it first, with the slice up to that asset"
                                .formatted(step.id(), earlier.id(), asset));
        if (!earlier.produces().isEmpty()) return;
        if (earlier.isStep() && slice.from().isEmpty()) run(scope, earlier);
        else work.add(() -> known(earlier.after().stream()).forEach(next -> waitFor(scope, next, step)));
    }

    private void need(Scope scope, Node read, Node reader) {
        if (!needed.add(read.id())) return;
        if (!read.isStep()) {
            if (read.kind().isPresent()) run(scope, read);
            else known(read.block().stream()).forEach(block -> run(scope, block));
            Stream<String> sources = read.kind().isPresent() ? read.result().stream() : read.reads().stream();
            work.add(() -> known(sources).forEach(source -> need(scope, source, reader)));
            return;
        }
        if (running.contains(read.id())) return;
        Optional<LeftOutSteps.Earlier> earlier = isTask(read)
                ? LeftOutSteps.of(scope).earlierResult(scope, read.id(), read.produces())
                : Optional.empty();
        if (earlier.isPresent()) {
            reused.put(read.id(), earlier.get());
            known(read.block().stream()).forEach(block -> run(scope, block));
        } else if (slice.from().isEmpty()) run(scope, read);
        else
            throw LeftOutSteps.refusal(
                    "step %s needs the result of step %s, which is outside the slice. A result is taken only from a task that has made the newest version of an asset, in a run that still exists. Begin the slice at %2$s too"
                            .formatted(reader.id(), read.id()));
    }

    private static boolean isTask(Node node) {
        return node.kind().equals(Optional.of(Graph.Kind.TASK));
    }

    /** The nodes of these ids, without the input of the workflow. */
    private Stream<Node> known(Stream<String> ids) {
        return ids.flatMap(id -> Stream.ofNullable(nodes.get(id)));
    }
}
