package io.mobula.workflow;

import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.graph.Mermaid;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The steps of a workflow and their dependencies, for drawing. */
public record Graph(List<Node> nodes) {
    public enum Kind {
        TASK,
        SLEEP,
        SIGNAL,
        MAP,
        BRANCH,
        LOOP,
        BLOCK,
        WORKFLOW
    }

    /**
     * One step. A step within a map or a loop appears once.
     *
     * @param path the names of the steps around it and its own, joined by {@code /}
     * @param after the paths of the steps that it waits for
     */
    public record Node(String path, Kind kind, List<String> after) {
        public Node {
            after = List.copyOf(after);
        }
    }

    public Graph {
        nodes = List.copyOf(nodes);
    }

    /** The graph as the text of a Mermaid flowchart. */
    public String toMermaid() {
        return Mermaid.of(this);
    }

    /** Saves the graph as text: one line for each node, with tabs between its fields. Names contain neither. */
    Value save(Values values) {
        String text = nodes.stream()
                .map(node -> node.path() + "\t" + node.kind() + "\t" + String.join("\t", node.after()))
                .collect(Collectors.joining("\n"));
        return values.save(text, "the graph");
    }

    static Graph load(Value saved, Values values) {
        return new Graph(((String) Objects.requireNonNull(values.load(saved)))
                .lines()
                .map(line -> List.of(line.split("\t", 0)))
                .map(fields -> new Node(fields.get(0), Kind.valueOf(fields.get(1)), fields.subList(2, fields.size())))
                .toList());
    }
}
