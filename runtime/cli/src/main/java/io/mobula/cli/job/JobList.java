package io.mobula.cli.job;

import io.mobula.report.Job;
import java.util.List;

/**
 * The jobs of all nodes that answered, newest first.
 *
 * @param nodes the nodes of the cluster
 * @param silent names of nodes that did not answer, whose jobs are missing
 */
public record JobList(List<Job> jobs, List<Node> nodes, List<String> silent) {
    public record Node(String name, String address) {}

    public JobList {
        jobs = List.copyOf(jobs);
        nodes = List.copyOf(nodes);
        silent = List.copyOf(silent);
    }
}
