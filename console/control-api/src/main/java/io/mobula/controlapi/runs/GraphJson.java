package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.GraphLayout;
import io.mobula.run.view.StepView.State;
import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The schema {@code RunGraph}. */
record GraphJson(int nodeCount, boolean plainCode, int width, int height, List<Node> nodes, List<Edge> edges) {
    /** The room for the line with the states. It is fixed, so that the nodes stay in place while the run moves. */
    private static final int STATE_CHARS = 18;

    private static final int MOST_TITLE_CHARS = 40;

    record Node(
            String name,
            String title,
            String kind,
            Optional<String> fileKind,
            List<String> after,
            Map<String, Integer> states,
            boolean frame,
            int x,
            int y,
            int width,
            int height) {}

    record Edge(String path, boolean arrow) {}

    static GraphJson of(
            Graph graph, Map<String, FileStep> fileSteps, Map<String, Map<State, Integer>> byName, ApiRequest request) {
        boolean isPlain = graph.nodes().isEmpty();
        List<Graph.Node> all = isPlain ? chain(byName.keySet()) : graph.nodes();
        if (!isPlain && StepForm.of(request) == StepForm.FOLDED) all = withoutChecks(all, fileSteps);
        if (all.size() > request.integer("mostNodes"))
            return new GraphJson(all.size(), isPlain, 0, 0, List.of(), List.of());
        var nodes = new HashMap<String, Graph.Node>();
        all.forEach(node -> nodes.put(node.path(), node));
        Set<String> paths = nodes.keySet();
        var states = new HashMap<String, Map<State, Integer>>();
        byName.forEach((name, counts) -> {
            for (String path = name; !path.isEmpty(); path = StepPaths.parent(path, paths)) {
                Map<State, Integer> sum = states.computeIfAbsent(path, _ -> new EnumMap<>(State.class));
                counts.forEach((state, count) -> sum.merge(state, count, Integer::sum));
            }
        });
        GraphLayout.Drawing drawing = GraphLayout.of(all.stream()
                .map(node -> new GraphLayout.Node(
                        node.path(), node.after(), chars(node, fileKind(node.path(), fileSteps), paths)))
                .toList());
        return new GraphJson(
                all.size(),
                isPlain,
                drawing.width(),
                drawing.height(),
                drawing.places().stream()
                        .map(place -> new Node(
                                place.path(),
                                title(place.path(), paths),
                                Texts.word(nodes.get(place.path()).kind()),
                                fileKind(place.path(), fileSteps),
                                nodes.get(place.path()).after(),
                                Texts.byWord(states.getOrDefault(place.path(), Map.of())),
                                place.isFrame(),
                                place.x(),
                                place.y(),
                                place.width(),
                                place.height()))
                        .toList(),
                drawing.lines().stream()
                        .map(line -> new Edge(line.path(), line.isArrow()))
                        .toList());
    }

    private static List<Graph.Node> chain(Collection<String> names) {
        var nodes = new ArrayList<Graph.Node>();
        for (String name : names)
            nodes.add(new Graph.Node(
                    name,
                    Graph.Kind.TASK,
                    nodes.isEmpty() ? List.of() : List.of(nodes.getLast().path())));
        return nodes;
    }

    /** Leaves out the task within each step that polls. */
    private static List<Graph.Node> withoutChecks(List<Graph.Node> nodes, Map<String, FileStep> fileSteps) {
        return nodes.stream()
                .filter(node -> {
                    FileStep outer = fileSteps.get(
                            node.path().substring(0, Math.max(0, node.path().lastIndexOf('/'))));
                    return outer == null || !outer.polls();
                })
                .toList();
    }

    private static Optional<String> fileKind(String path, Map<String, FileStep> fileSteps) {
        return Optional.ofNullable(fileSteps.get(path)).map(FileStep::kind);
    }

    private static int chars(Graph.Node node, Optional<String> fileKind, Set<String> paths) {
        int kindChars = fileKind.map(kind -> kind.length() + 1)
                .orElse(node.kind() == Graph.Kind.TASK ? 0 : node.kind().name().length() + 1);
        return Math.max(STATE_CHARS, title(node.path(), paths).length() + kindChars);
    }

    private static String title(String path, Set<String> paths) {
        return ShortText.of(StepPaths.title(path, paths), MOST_TITLE_CHARS);
    }
}
