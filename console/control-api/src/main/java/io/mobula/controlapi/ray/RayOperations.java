package io.mobula.controlapi.ray;

import io.mobula.api.spi.RunStorage;
import io.mobula.cli.job.LogLines;
import io.mobula.cli.job.ShellRequest;
import io.mobula.controlapi.cluster.ClusterReads;
import io.mobula.controlapi.cluster.JobOperations;
import io.mobula.controlapi.cluster.ScratchFolder;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.report.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Answers Ray's job client. */
public final class RayOperations implements Operations {
    /** The protocol's version, and the release of Ray with which it was checked. Clients compare both with minimums. */
    private static final Map<String, String> VERSION =
            Map.of("version", "4", "ray_version", "2.60.0", "ray_commit", "", "session_name", "mobula");

    private static final long MOST_PACKAGE_BYTES = 2L << 30;
    /** The answer with all output is built in memory, so it has only the end of a longer one. */
    private static final int MOST_LOG_CHARS = 8 << 20;

    private static final int MOST_MESSAGE_CHARS = 64 << 10;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final ClusterReads reads;
    private final Packages packages;

    public RayOperations(ClusterReads reads) {
        this.reads = reads;
        this.packages = new Packages(this::storage, MOST_PACKAGE_BYTES);
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "rayGetVersion", _ -> Reply.json(VERSION),
                "rayHasPackage", this::hasPackage,
                "rayUploadPackage", this::upload,
                "raySubmitJob", this::submit,
                "rayListJobs", _ -> Reply.json(jobs().map(RayJob::of).toList()),
                "rayGetJob", request -> Reply.json(RayJob.of(job(request))),
                "rayStopJob", this::stop,
                "rayDeleteJob", this::delete,
                "rayReadLog", this::readLog,
                "rayFollowLog", this::followLog);
    }

    private RunStorage storage() {
        return RunStorage.of(reads.backend().session());
    }

    private Reply hasPackage(ApiRequest request) {
        if (!packages.renew(request.path("name")))
            throw ApiException.notFound("The cluster does not have the package. Upload it.");
        return new Reply.Empty(200);
    }

    private Reply upload(ApiRequest request) throws IOException, InterruptedException {
        var _ = reads.target(); // refuses before the upload if there is no cluster
        packages.put(request.path("name"), request.bytes());
        return new Reply.Empty(200);
    }

    /** Never a shared answer: the client reads a job's state once, right after its output has ended. */
    private Stream<Job> jobs() {
        return reads.jobService().jobs(reads.target()).jobs().stream();
    }

    private Job job(ApiRequest request) {
        String id = request.path("id");
        return jobs().filter(job -> RayJob.hasId(job, id)).findFirst().orElseThrow(() -> reads.noJob(id));
    }

    private Job submitted(ApiRequest request) {
        Job job = job(request);
        request.setAuditSubject(job.id());
        if (job.wasSubmitted()) return job;
        throw ApiException.conflict("%s was started outside the cluster. This operation works only for submitted jobs."
                .formatted(job.id()));
    }

    private Reply submit(ApiRequest request) throws IOException {
        try (var folder = ScratchFolder.create()) {
            return submit(
                    request,
                    RaySubmission.read(request.body(JsonNode.class), name -> packages.copyTo(folder.path(), name)));
        }
    }

    private Reply submit(ApiRequest request, ShellRequest shell) {
        Optional<String> id = shell.submissionId();
        if (id.isPresent() && jobs().anyMatch(job -> RayJob.hasId(job, id.get())))
            throw ApiException.conflict(
                    "A job with the submission id %s already exists. Choose another id, or delete that job."
                            .formatted(id.get()));
        Job job = reads.jobService().submit(reads.target(), shell);
        request.setAuditSubject(job.id());
        reads.forget();
        return Reply.json(Map.of("job_id", RayJob.submissionId(job), "submission_id", RayJob.submissionId(job)));
    }

    private Reply stop(ApiRequest request) {
        Job job = submitted(request);
        if (!job.hasEnded()) JobOperations.stop(reads, job);
        return Reply.json(Map.of("stopped", !job.hasEnded()));
    }

    private Reply delete(ApiRequest request) {
        Job job = submitted(request);
        reads.jobService().delete(reads.target().at(job.address()), job.id());
        reads.forget();
        return Reply.json(Map.of("deleted", true));
    }

    private Reply readLog(ApiRequest request) {
        var text = new StringBuilder();
        try (LogLines log = reads.output(submitted(request))) {
            log.stopAtPresentEnd();
            for (Optional<String> line = log.next(); line.isPresent(); line = log.next()) {
                text.append(line.get()).append('\n');
                if (text.length() > 2 * MOST_LOG_CHARS) keepEnd(text);
            }
        }
        if (text.length() > MOST_LOG_CHARS) keepEnd(text);
        return Reply.json(Map.of("logs", text.toString()));
    }

    private static void keepEnd(StringBuilder text) {
        text.replace(
                0,
                text.indexOf("\n", text.length() - MOST_LOG_CHARS),
                "[earlier output is left out: `ray job logs --follow` shows it]");
    }

    private Reply followLog(ApiRequest request) {
        Job job = submitted(request);
        return Reply.webSocket(client -> {
            try (LogLines log = reads.output(job)) {
                while (client.isOpen() && !log.hasEnded()) {
                    String lines = nextLines(log);
                    if (!lines.isEmpty()) client.send(lines);
                    else if (!log.hasEnded()) log.await(PATIENCE);
                }
            }
        });
    }

    private static String nextLines(LogLines log) {
        var lines = new StringBuilder();
        while (lines.length() < MOST_MESSAGE_CHARS) {
            Optional<String> line = log.next();
            if (line.isEmpty()) break;
            lines.append(line.get()).append('\n');
        }
        return lines.toString();
    }
}
