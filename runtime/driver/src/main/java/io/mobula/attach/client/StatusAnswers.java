package io.mobula.attach.client;

import io.mobula.attach.message.NodeStatus;
import io.mobula.core.control.ClusterView;
import java.util.List;
import java.util.UUID;

/**
 * The answers of all nodes and executors to a status request, one for each process.
 *
 * @param nodes in the order of the view
 */
public record StatusAnswers(UUID cluster, ClusterView view, List<Report> nodes, List<Report> executors) {
    public StatusAnswers {
        nodes = List.copyOf(nodes);
        executors = List.copyOf(executors);
    }

    public sealed interface Report {
        ClusterView.Node node();

        record Answered(ClusterView.Node node, NodeStatus status) implements Report {}

        /** The node is alive in the view, but did not answer in time. */
        record NotAnswering(ClusterView.Node node, String reason) implements Report {}
    }
}
