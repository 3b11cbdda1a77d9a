package io.mobula.controlapi.cluster;

import io.mobula.api.error.JobException;
import io.mobula.cli.job.JobList;
import io.mobula.cli.job.SubmitRequest;
import io.mobula.cli.job.Target;
import io.mobula.cli.watch.WatchSource.Query;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.report.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists, submits and stops jobs. */
public final class JobOperations implements Operations {
    /** Limits the disk space that uploads take. */
    private static final int MOST_UPLOADS = 4;

    private record JobView(
            String id,
            String name,
            Job.Kind kind,
            String state,
            String node,
            Instant started,
            Optional<Instant> ended,
            Optional<String> driver,
            Optional<String> command,
            Optional<Integer> exitCode,
            Optional<String> cause) {
        static JobView of(Job job) {
            return new JobView(
                    job.id(),
                    job.name(),
                    job.kind(),
                    job.state().name(),
                    job.node(),
                    Instant.ofEpochMilli(job.sinceEpochMillis()),
                    job.endedEpochMillis().map(Instant::ofEpochMilli),
                    job.driver(),
                    job.launch().map(Job.Launch::command),
                    job.exitCode(),
                    job.cause());
        }

        static JobView of(PastProgram program) {
            return new JobView(
                    program.driver(),
                    program.name(),
                    Job.Kind.ATTACHED,
                    program.end().outcome().name(),
                    program.node(),
                    program.started(),
                    Optional.of(program.ended()),
                    Optional.of(program.driver()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(program.end().cause()).filter(cause -> !cause.isEmpty()));
        }
    }

    private final ClusterReads reads;
    private static final Semaphore UPLOADS = new Semaphore(MOST_UPLOADS, true);

    public JobOperations(ClusterReads reads) {
        this.reads = reads;
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "listJobs", this::list,
                "getJob", request -> Reply.json(find(request.path("id"))),
                "submitJob", this::submit,
                "stopJob", this::stop);
    }

    private Reply list(ApiRequest request) {
        Query query = reads.query(request, Integer.MAX_VALUE);
        JobList list = reads.jobs();
        Set<String> listed =
                list.jobs().stream().flatMap(job -> job.driver().stream()).collect(Collectors.toSet());
        Stream<JobView> ended = PastProgram.among(reads.events().ofCluster()).stream()
                .filter(program -> !listed.contains(program.driver()) && program.matches(query))
                .map(JobView::of);
        List<JobView> matching = Stream.concat(
                        list.jobs().stream().filter(query::matches).map(JobView::of), ended)
                .sorted(Comparator.comparing(JobView::started).reversed())
                .toList();
        return Reply.json(GatheredPage.of(Page.of(matching, request.paging()), list.silent()));
    }

    private JobView find(String word) {
        return reads.findJob(word)
                .map(JobView::of)
                .or(() -> reads.findPastProgram(word).map(JobView::of))
                .orElseThrow(() -> reads.noJob(word));
    }

    private Reply submit(ApiRequest request) throws IOException, InterruptedException {
        Target target = reads.target();
        Optional<String> node =
                request.query("node").map(name -> reads.node(name).name());
        String name = request.query("name").orElseThrow();
        var environment = new HashMap<String, String>();
        for (String variable : request.queries("env"))
            environment.put(
                    variable.substring(0, variable.indexOf('=')), variable.substring(variable.indexOf('=') + 1));
        OptionalLong heapBytes =
                request.query("heapBytes").stream().mapToLong(Long::parseLong).findFirst();
        UPLOADS.acquire();
        try (var folder = ScratchFolder.create()) {
            Path jar = folder.path().resolve(name + ".jar");
            Files.copy(request.bytes(), jar);
            Job job = submit(
                    target,
                    new SubmitRequest(
                            jar,
                            List.of(),
                            request.query("mainClass"),
                            Optional.of(name),
                            request.queries("arg"),
                            new SubmitRequest.JvmOptions(node, heapBytes, environment)));
            request.setAuditSubject(job.id());
            reads.forget();
            return Reply.created(JobView.of(job));
        } finally {
            UPLOADS.release();
        }
    }

    /** Replaces the refusals that name files on this machine and options of the command line. */
    private Job submit(Target target, SubmitRequest request) {
        try {
            return reads.jobService().submit(target, request);
        } catch (JobException refused) {
            String detail = switch (refused.code()) {
                case JOB_FILE_INVALID -> "The body is not a jar. Send the bytes of the program's jar file.";
                case JOB_MAIN_MISSING ->
                    request.mainClass()
                            .map("The jar has no class %s. Check the parameter mainClass."::formatted)
                            .orElse(
                                    "The jar's manifest names no Main-Class that is in the jar. Pass the parameter mainClass.");
                default -> throw refused;
            };
            throw new ApiException(400, refused.code().name(), detail);
        }
    }

    private Reply stop(ApiRequest request) {
        Job job = reads.job(request.path("id"));
        request.setAuditSubject(job.id());
        return Reply.json(JobView.of(stop(reads, job)));
    }

    /** Asks the job to end, and returns its new state. */
    public static Job stop(ClusterReads reads, Job job) {
        if (!job.wasSubmitted())
            throw ApiException.conflict(
                    "%s was started outside the cluster. To stop it, end its process on the machine where it was started."
                            .formatted(job.id()));
        Job now = reads.jobService().stop(reads.target().at(job.address()), job.id());
        reads.forget();
        return now.at(job.node(), job.address(), job.driver());
    }
}
