package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.run.exec.KeepsDecimals;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.AssetFlow;
import io.mobula.workflow.graph.FileSteps;
import io.mobula.workflow.graph.GraphNode;
import io.mobula.workflow.graph.NodeOptions;
import io.mobula.workflow.graph.ProducerOrder;
import io.mobula.workflow.graph.SliceGraph;
import io.mobula.workflow.graph.Subgraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the nodes of a graph while its definition runs, and checks the wiring. */
final class GraphBuilder {
    /** Begins the name of a value that the decider computes. */
    static final String DERIVED = "#part";

    private static final ScopedValue<GraphBuilder> CURRENT = ScopedValue.newInstance();

    /** A subgraph that is being wired. */
    private record Level(String path, List<String> parameters, List<GraphNode> nodes) {}

    /** The dependencies of a node; see {@link GraphNode}. */
    private record Dependencies(List<String> all, Set<String> ofCases, Set<String> awaited) {}

    final AssetFlow assets = new AssetFlow();
    final SliceGraph links = new SliceGraph();
    final Approvals approvals = new Approvals();
    final Set<Signal<?>> signals = new LinkedHashSet<>();
    final FileSteps fileSteps = new FileSteps(this::id);
    final boolean keepsDecimals;

    private final String workflow;
    private final Deque<Level> levels = new ArrayDeque<>();
    /** The nodes that can be used at this point, each with the steps that it stands for; none for a constant. */
    private final Map<String, Set<String>> visible = new HashMap<>();
    /** The names of steps that have options and no verb yet. */
    private final Set<String> unfinished = new LinkedHashSet<>();

    private final List<Graph.Node> drawing = new ArrayList<>();
    private final List<Body> bodies = new ArrayList<>();
    private final GraphFacts facts = new GraphFacts();
    final GraphProducers producers = new GraphProducers(facts, links, assets);

    private GraphBuilder(String workflow, boolean keepsDecimals) {
        this.keepsDecimals = keepsDecimals;
        this.workflow = workflow;
    }

    static <I extends @Nullable Object> GraphProgram wire(String workflow, Workflow.Definition<I, ?> definition) {
        var graph = new GraphBuilder(workflow, definition instanceof KeepsDecimals);
        Subgraph root = ScopedValue.where(CURRENT, graph)
                .call(() -> graph.fileSteps.collect(
                        () -> graph.subgraph("", () -> definition.wire(Wiring.INSTANCE, graph.parameter("input")))));
        if (!graph.unfinished.isEmpty())
            throw graph.mistake("step '" + graph.unfinished.iterator().next()
                    + "' has options, but nothing to do. End it with a verb such as run(…)");
        graph.bodies.forEach(UserBody::checkCaptures);
        graph.assets.infer(root, graph.links);
        graph.producers.endWiring(root);
        return new GraphProgram(
                root,
                new Graph(graph.drawing),
                graph.assets,
                graph.links,
                graph.facts,
                graph.producers,
                List.copyOf(graph.signals),
                graph.fileSteps.byPath(),
                graph.approvals.summary(root.result()));
    }

    static GraphBuilder current() {
        return CURRENT.orElseThrow(
                () -> new IllegalStateException("Steps can be wired only while Workflow.define runs, on its thread"));
    }

    /** A collection that a body captures may get a later step, which would close a cycle. */
    static void checkAgainAtEnd(Body body) {
        if (CURRENT.isBound()) current().bodies.add(body);
    }

    /** Notes a setting of the step that is being wired, for the {@link Fingerprint}. */
    static void noteSetting(NodeOptions step, String name, Object value) {
        current().facts.setting(current().id(step.name()), name, value);
    }

    /** Notes code of the step that is being wired, or the values that it reads. */
    static void noteCode(NodeOptions step, String name, Object value) {
        current().facts.code(current().id(step.name()), name, value);
    }

    /** The options of a step whose wiring has begun. */
    static NodeOptions begin(String name) {
        current().unfinished.add(StepPaths.checkName(name));
        return NodeOptions.plain(name);
    }

    /** Wires nodes that only the given steps can use. */
    Subgraph subgraph(String name, Supplier<? extends Out<?>> steps) {
        var level = new Level(levels.isEmpty() ? name : id(name), new ArrayList<>(), new ArrayList<>());
        levels.push(level);
        Out<?> last = steps.get();
        String result = idOf(last);
        facts.result(level.path(), last, Objects.requireNonNull(visible.get(result)));
        levels.pop();
        level.parameters().forEach(visible::remove);
        level.nodes().forEach(node -> visible.remove(node.id()));
        return Subgraph.of(level.parameters(), level.nodes(), new ProducerOrder(links, assets), result);
    }

    /** Declares the next argument of the subgraph that is being wired. */
    <T extends @Nullable Object> Out<T> parameter(String name) {
        String id = id("#" + name);
        levels.getFirst().parameters().add(id);
        visible.put(id, Set.of());
        return new WiredOut<>(workflow, id);
    }

    /**
     * Adds a value that the decider computes from others.
     *
     * @param recipe stands for the action in the {@link Fingerprint}
     */
    <T extends @Nullable Object> Out<T> derive(Object recipe, List<Out<?>> reads, Function<NodeCall, Value> action) {
        var options = NodeOptions.plain(DERIVED + levels.getFirst().nodes().size());
        facts.derived(id(options.name()), recipe, reads);
        List<String> ids = reads.stream().map(this::idOf).toList();
        approvals.addValue(id(options.name()), options, new Approvals.Uses(List.of(), ids, List.of(), List.of()));
        var dependencies = new Dependencies(ids, Set.of(), Set.of());
        return add(options, Optional.empty(), dependencies, call -> Optional.of(action.apply(call)));
    }

    /**
     * Adds a step. The actions of tasks and blocks apply their policies themselves; all others run within them, in a
     * scope with the step's path.
     */
    <T extends @Nullable Object> Out<T> add(
            NodeOptions options,
            Graph.Kind kind,
            List<Out<?>> reads,
            List<Subgraph> parts,
            Function<NodeCall, Optional<Value>> action) {
        var uses = new ArrayList<>(reads);
        options.poolKey().ifPresent(uses::add);
        uses.addAll(options.files());
        options.when().ifPresent(condition -> uses.addAll(UserBody.outs(condition)));
        var ids = new ArrayList<>(uses.stream().map(this::idOf).toList());
        List<String> after = options.after().stream().map(this::idOf).toList();
        links.addStep(id(options.name()), List.copyOf(ids), after, parts);
        addToApprovals(options, kind, reads, parts);
        ids.addAll(reads.size(), after); // runs have stored this order
        assets.addStep(id(options.name()), List.copyOf(ids), parts);
        var ofCases = new HashSet<String>();
        if (fileSteps.is(id(options.name()), FileSteps.Role.SWITCH)) {
            ofCases.addAll(parts.getFirst().outer());
            ids.forEach(ofCases::remove);
        }
        parts.forEach(part -> ids.addAll(part.outer()));
        unfinished.remove(options.name());
        boolean appliesPolicies = kind == Graph.Kind.TASK || kind == Graph.Kind.BLOCK;
        return add(
                options,
                Optional.of(kind),
                new Dependencies(ids, ofCases, awaited(options, kind, reads)),
                appliesPolicies ? action : call -> call.within(options, action));
    }

    private void addToApprovals(NodeOptions options, Graph.Kind kind, List<Out<?>> reads, List<Subgraph> parts) {
        String id = id(options.name());
        var read = new ArrayList<String>();
        var tested = new ArrayList<String>();
        var switched = new ArrayList<String>();
        List<String> ofBody = reads.stream().map(this::idOf).toList();
        if (kind == Graph.Kind.BRANCH) switched.addAll(ofBody);
        else if (fileSteps.is(id, FileSteps.Role.ASSERTION)) tested.addAll(ofBody);
        else read.addAll(ofBody);
        options.poolKey().ifPresent(key -> read.add(idOf(key)));
        options.files().forEach(file -> read.add(idOf(file)));
        options.when().ifPresent(condition -> UserBody.outs(condition).forEach(out -> tested.add(idOf(out))));
        if (fileSteps.is(id, FileSteps.Role.SWITCH))
            switched.add(parts.getFirst().nodes().getFirst().id());
        var uses = new Approvals.Uses(options.after().stream().map(this::idOf).toList(), read, tested, switched);
        if (fileSteps.is(id, FileSteps.Role.VALUE)) approvals.addValue(id, options, uses);
        else approvals.addStep(id, options, uses);
        List<String> results = parts.stream().map(Subgraph::result).toList();
        if (kind == Graph.Kind.BLOCK) approvals.addBlock(id, results.getFirst());
        else if (!parts.isEmpty()) approvals.addGroup(id, results);
    }

    /** The nodes in {@code after}, and those that only a condition or the pool key reads. */
    private Set<String> awaited(NodeOptions options, Graph.Kind kind, List<Out<?>> reads) {
        var ids = new HashSet<String>();
        options.when().ifPresent(condition -> UserBody.outs(condition).forEach(out -> ids.add(idOf(out))));
        options.poolKey().ifPresent(key -> ids.add(idOf(key)));
        for (Out<?> read : reads) {
            if (kind == Graph.Kind.BRANCH) ids.add(idOf(read));
            else ids.remove(idOf(read));
        }
        options.after().forEach(step -> ids.add(idOf(step)));
        return Set.copyOf(ids);
    }

    private <T extends @Nullable Object> Out<T> add(
            NodeOptions options,
            Optional<Graph.Kind> kind,
            Dependencies dependencies,
            Function<NodeCall, Optional<Value>> action) {
        String id = id(options.name());
        if (visible.containsKey(id)) throw mistake("two steps are called '" + id + "'. Give each its own name");
        Approvals guards = approvals; // the node must not keep this builder
        var steps = new LinkedHashSet<String>();
        var constants = new LinkedHashSet<String>();
        var sources = new LinkedHashSet<String>();
        for (String dependency : dependencies.all()) {
            var behind = Objects.requireNonNull(visible.get(dependency));
            (behind.isEmpty() ? constants : steps).add(dependency);
            sources.addAll(behind);
        }
        levels.getFirst()
                .nodes()
                .add(new GraphNode(
                        id,
                        options,
                        kind,
                        steps,
                        constants,
                        dependencies.ofCases(),
                        dependencies.awaited(),
                        (scope, ends, onRefusal) -> {
                            Optional<Value> result = new NodeCall(scope, ends, onRefusal)
                                    .execute(options, guards.findRefused(id, ends), action);
                            if (result.isPresent() && guards.refuses(id, scope, result.get())) onRefusal.run();
                            return result;
                        }));
        visible.put(id, kind.isPresent() ? Set.of(id) : sources);
        kind.ifPresent(shape -> {
            drawing.add(new Graph.Node(id, shape, List.copyOf(sources)));
            facts.step(drawing.getLast(), options);
        });
        return new WiredOut<>(workflow, id);
    }

    /** The id of a node of this name in the subgraph that is being wired. */
    String id(String name) {
        return StepPaths.child(levels.getFirst().path(), name);
    }

    private String idOf(@Nullable Out<?> out) {
        if (!(out instanceof WiredOut<?> wired))
            throw mistake("null was given or returned in place of a step. Wire a step before you use it");
        if (!wired.workflow().equals(workflow))
            throw mistake("'" + wired.node() + "' belongs to workflow " + wired.workflow()
                    + ". Pass its result as the input of this one");
        if (!visible.containsKey(wired.node()))
            throw mistake("'" + wired.node()
                    + "' is used outside the map, branch, loop or block that contains it. Return it from there");
        return wired.node();
    }

    private IllegalArgumentException mistake(String what) {
        return new IllegalArgumentException("Workflow " + workflow + " cannot be wired: " + what);
    }
}
