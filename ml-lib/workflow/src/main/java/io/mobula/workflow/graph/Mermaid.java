package io.mobula.workflow.graph;

import io.mobula.run.log.StepPaths;
import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a graph as a Mermaid flowchart. Steps that contain others become boxes around them. */
public final class Mermaid {
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, List<Graph.Node>> children = new HashMap<>();
    private final StringBuilder text = new StringBuilder("flowchart TD\n");

    private Mermaid() {}

    public static String of(Graph graph) {
        var chart = new Mermaid();
        for (Graph.Node node : graph.nodes()) chart.ids.put(node.path(), "n" + chart.ids.size());
        for (Graph.Node node : graph.nodes())
            chart.children
                    .computeIfAbsent(StepPaths.parent(node.path(), chart.ids.keySet()), _ -> new ArrayList<>())
                    .add(node);
        chart.writeNodes("", "  ");
        for (Graph.Node node : graph.nodes())
            for (String before : node.after())
                chart.text.append("  %s --> %s\n".formatted(chart.ids.get(before), chart.ids.get(node.path())));
        return chart.text.toString();
    }

    private void writeNodes(String parent, String indent) {
        for (Graph.Node node : children.getOrDefault(parent, List.of())) {
            String name = escape(node.path().substring(parent.isEmpty() ? 0 : parent.length() + 1));
            String kind = node.kind() == Graph.Kind.TASK
                    ? ""
                    : " (" + node.kind().name().toLowerCase(Locale.ROOT) + ")";
            boolean isBox = children.containsKey(node.path());
            text.append(
                    "%s%s%s[\"%s%s\"]\n".formatted(indent, isBox ? "subgraph " : "", ids.get(node.path()), name, kind));
            if (!isBox) continue;
            writeNodes(node.path(), indent + "  ");
            text.append(indent).append("end\n");
        }
    }

    /** Writes each character that could be markup as a number. */
    private static String escape(String name) {
        return name.codePoints()
                .mapToObj(c ->
                        Character.isLetterOrDigit(c) || " /-".indexOf(c) >= 0 ? Character.toString(c) : "#" + c + ";")
                .collect(Collectors.joining());
    }
}
