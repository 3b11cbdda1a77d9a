package io.mobula.workflow.cli;

import io.mobula.run.log.StepPaths;
import io.mobula.run.view.GraphLayout;
import io.mobula.run.view.Words;
import io.mobula.workflow.Graph;
import io.mobula.workflow.Run;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.StepStatus.State;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Draws a run as an image, with the states of its steps. */
final class SvgGraph {
    /** A step with several items takes the colour of the first of these states that one of them has. */
    private static final List<State> BY_URGENCY = List.of(
            State.FAILED,
            State.RETRYING,
            State.RUNNING,
            State.QUEUED,
            State.WAITING,
            State.CANCELLED,
            State.SUCCEEDED,
            State.CACHED,
            State.SKIPPED);

    /** The two lines of a step, and the states of the steps within it. */
    private static final class Label {
        final Map<State, Integer> states = new EnumMap<>(State.class);
        String title = "";
        String note = "";

        int chars() {
            return Math.max(title.length(), note.length());
        }
    }

    private SvgGraph() {}

    static String of(Run<?> run) {
        Graph graph = graph(run);
        Map<String, Label> labels = labels(graph, run.steps());
        var whole = new Label();
        whole.title = run.id();
        whole.note = Words.of(run.status().state());
        labels.put("", whole);
        var nodes = new ArrayList<>(List.of(new GraphLayout.Node("", List.of(), whole.chars())));
        for (Graph.Node node : graph.nodes())
            nodes.add(new GraphLayout.Node(
                    node.path(),
                    node.after(),
                    Objects.requireNonNull(labels.get(node.path())).chars()));
        GraphLayout.Drawing drawing = GraphLayout.of(nodes);
        var text = new StringBuilder();
        drawing.places().forEach(place -> text.append(box(place, Objects.requireNonNull(labels.get(place.path())))));
        for (GraphLayout.Line line : drawing.lines()) {
            text.append("<path d='").append(line.path()).append("' fill='none' stroke='#555'/>\n");
            if (line.isArrow())
                text.append(String.format(
                        Locale.ROOT, "<path d='M%d %d l-4 -7 h8 z' fill='#555'/>\n", line.endX(), line.endY()));
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="DejaVu Sans Mono, monospace" font-size="13" text-anchor="middle">
                %s</svg>
                """, drawing.width(), drawing.height(), text);
    }

    /** Plain code has no graph, so its steps are drawn in the order in which each first began. */
    static Graph graph(Run<?> run) {
        Graph graph = run.graph();
        if (!graph.nodes().isEmpty()) return graph;
        var nodes = new ArrayList<Graph.Node>();
        for (String label : run.steps().stream()
                .map(step -> StepPaths.label(step.path()))
                .distinct()
                .toList())
            nodes.add(new Graph.Node(
                    label,
                    Graph.Kind.TASK,
                    nodes.isEmpty() ? List.of() : List.of(nodes.getLast().path())));
        return new Graph(nodes);
    }

    private static Map<String, Label> labels(Graph graph, List<StepStatus> steps) {
        var labels = new HashMap<String, Label>();
        graph.nodes().forEach(node -> labels.put(node.path(), new Label()));
        Set<String> paths = labels.keySet();
        for (StepStatus step : steps) {
            // A condition has also succeeded if it is false, so only its step tells the outcome.
            if (StepPaths.isCondition(step.path()) && (step.state() == State.SUCCEEDED || step.state() == State.CACHED))
                continue;
            for (String path = StepPaths.label(step.path()); !path.isEmpty(); path = StepPaths.parent(path, paths))
                if (paths.contains(path))
                    Objects.requireNonNull(labels.get(path)).states.merge(step.state(), 1, Integer::sum);
        }
        for (Graph.Node node : graph.nodes()) {
            Label label = Objects.requireNonNull(labels.get(node.path()));
            label.title = StepPaths.title(node.path(), paths)
                    + (node.kind() == Graph.Kind.TASK ? "" : " (" + Words.of(node.kind()) + ")");
            label.note = describe(label.states);
        }
        return labels;
    }

    private static String box(GraphLayout.Place place, Label label) {
        String fill = place.isFrame()
                ? "#fafafa"
                : BY_URGENCY.stream()
                        .filter(label.states::containsKey)
                        .findFirst()
                        .map(SvgGraph::colour)
                        .orElse("white");
        String frame = String.format(
                Locale.ROOT,
                "<g transform='translate(%d %d)'><rect width='%d' height='%d' rx='6' fill='%s' stroke='#999'/>\n",
                place.x(),
                place.y(),
                place.width(),
                place.height(),
                fill);
        return frame
                + String.format(
                        Locale.ROOT,
                        "<text x='%1$d' y='20' font-weight='bold'>%2$s</text><text x='%1$d' y='38'>%3$s</text></g>\n",
                        place.width() / 2,
                        escape(label.title),
                        label.note);
    }

    private static String colour(State state) {
        return switch (state) {
            case SUCCEEDED, CACHED -> "#cdeccd";
            case QUEUED, RUNNING -> "#cde2fb";
            case WAITING, RETRYING -> "#fdeeb8";
            case FAILED -> "#f8c6c2";
            case SKIPPED, CANCELLED -> "#e2e2e2";
        };
    }

    private static String describe(Map<State, Integer> states) {
        if (states.isEmpty()) return "not started";
        boolean single = states.size() == 1 && states.containsValue(1);
        return states.entrySet().stream()
                .map(count -> (single ? "" : count.getValue() + " ") + Words.of(count.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** The result is ASCII, so the encoding of the terminal does not matter. */
    private static String escape(String name) {
        return name.codePoints()
                .mapToObj(c -> c > '~' || "<>&".indexOf(c) >= 0 ? "&#" + c + ";" : Character.toString(c))
                .collect(Collectors.joining());
    }
}
