package io.mobula.controlapi.cluster;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.job.ActorChoice;
import io.mobula.cli.job.JobList;
import io.mobula.cli.job.JobService.Source;
import io.mobula.cli.job.LogLines;
import io.mobula.cli.job.Target;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.core.id.ProcessId;
import io.mobula.report.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads, follows and searches the output of nodes, jobs and tasks. */
public record LogOperations(ClusterReads reads) implements Operations {
    /** A request finds the processes of a job only at its start, so it ends early for the next one to find new ones. */
    private static final Duration TASK_LOG_PATIENCE = Duration.ofSeconds(3);

    @Override
    public Map<String, Handler> handlers() {
        return Map.of("readNodeLog", this::ofNode, "readJobLog", this::ofJob, "readTaskLog", this::ofTasks);
    }

    private Reply ofNode(ApiRequest request) throws InterruptedException {
        return read(request, node(request.path("name")), new Source.OfNode());
    }

    private JobList.Node node(String name) {
        return reads.jobs().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> ClusterReads.noNode(name));
    }

    private Reply ofJob(ApiRequest request) throws InterruptedException {
        Job job = reads.job(request.path("id"));
        if (!job.wasSubmitted())
            throw ApiException.conflict(
                    "%s was started outside the cluster, so its output is where it was started. The output of its tasks is in its task-log."
                            .formatted(job.id()));
        return read(request, new JobList.Node(job.node(), job.address()), new Source.OfJob(job.id()));
    }

    private Reply read(ApiRequest request, JobList.Node node, Source source) throws InterruptedException {
        var wanted = LogRequest.of(request, "");
        var silent = new TreeSet<String>();
        try (var log = LogLines.of(reads.jobService(), node, reads.target(), source, loss -> silent.add(loss.node()))) {
            return Reply.json(wanted.read(log, silent, false));
        }
    }

    private Reply ofTasks(ApiRequest request) throws InterruptedException {
        String word = request.path("id");
        Optional<Job> job = reads.findJob(word);
        // The output of an attached job stays on the nodes after the job has left the list.
        if (job.isEmpty() && ProcessId.parseDriver(word).isEmpty()) throw reads.noJob(word);
        String id = job.map(found -> found.driver().orElse(found.id())).orElse(word);
        Optional<String> marker = request.query("actor")
                .map(this::marker)
                .or(() -> request.query("task").map(name -> "(" + PrintableText.of(name) + " "));
        var wanted = LogRequest.of(request, marker.orElse(""));
        var nodes = new TreeMap<String, Target>();
        for (JobList.Node node : request.query("node")
                .map(name -> List.of(node(name)))
                .orElseGet(() -> reads.jobs().nodes()))
            nodes.put(node.name(), reads.target().at(node.address()));
        var silent = new TreeSet<String>();
        try (var log = LogLines.ofTasks(reads.jobService(), nodes, id, loss -> silent.add(loss.node()))) {
            boolean runs = job.isPresent() && !job.get().hasEnded();
            return Reply.json(wanted.waitingAtMost(TASK_LOG_PATIENCE).read(log, silent, runs || !silent.isEmpty()));
        }
    }

    private String marker(String actor) {
        return ActorChoice.find(reads.actors(), actor)
                .map(ActorChoice::lineMarker)
                .orElseThrow(() -> ApiException.notFound(
                        "No actor has the id or name %s. /api/v1/actors lists the actors.".formatted(actor)));
    }
}
