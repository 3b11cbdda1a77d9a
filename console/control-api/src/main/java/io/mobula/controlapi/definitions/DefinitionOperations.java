package io.mobula.controlapi.definitions;

import io.mobula.cli.job.LogLines;
import io.mobula.controlapi.cluster.ClusterReads;
import io.mobula.controlapi.cluster.ScratchFolder;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.report.Job;
import io.mobula.submit.WorkingDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.zip.ZipFile;

/** Accepts definitions with their code, and tells their outcome. */
public final class DefinitionOperations implements Operations {
    /** Limits the disk space that uploads take. */
    private static final int MAX_UPLOADS = 4;

    /** The lines of the view, and those of the outcome. */
    private static final int MAX_LINES = 2_000;

    private static final Duration POLL = Duration.ofMillis(50);

    private static final Semaphore UPLOADS = new Semaphore(MAX_UPLOADS, true);

    private final ClusterReads reads;

    public DefinitionOperations(ClusterReads reads) {
        this.reads = reads;
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of("submitDefinition", this::submit, "getDefinition", this::get);
    }

    private Reply submit(ApiRequest request) throws IOException, InterruptedException {
        var _ = reads.target(); // refuses before the upload if there is no cluster
        var command = DefinitionCommand.of(request);
        Job job;
        UPLOADS.acquire();
        try (var folder = ScratchFolder.create()) {
            Path zip = folder.path().resolve("working-directory.zip");
            Files.copy(request.bytes(), zip);
            check(zip);
            job = reads.jobService().submit(reads.target(), command.toJob(zip, hasInput(zip)));
        } finally {
            UPLOADS.release();
        }
        request.setAuditSubject(job.id());
        reads.forget();
        return new Reply.Json(202, view(job, request.millis("waitMillis")));
    }

    private static void check(Path zip) {
        try {
            WorkingDirectory.check(zip);
        } catch (IOException refused) {
            throw ApiException.badRequest(
                    "The body cannot be used: %s. Send a zip file of the project's folder, without large data."
                            .formatted(refused.getMessage()));
        }
    }

    private static boolean hasInput(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            return zip.getEntry(DefinitionCommand.INPUT_FILE) != null;
        }
    }

    private Reply get(ApiRequest request) throws InterruptedException {
        String id = request.path("id");
        Job job = reads.jobService().jobs(reads.target()).jobs().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> reads.noJob(id));
        if (job.launch()
                .filter(launch -> launch.metadata().containsKey(DefinitionCommand.MARK))
                .isEmpty())
            throw ApiException.notFound("Job %s is no definition. /api/v1/jobs/%1$s has its state.".formatted(id));
        return Reply.json(view(job, request.millis("waitMillis")));
    }

    /** Reads the state before the output, so that the output of an ended job is complete. */
    private DefinitionView view(Job job, Duration patience) throws InterruptedException {
        long began = System.nanoTime();
        Job now = job;
        while (!now.hasEnded() && System.nanoTime() - began < patience.toNanos()) {
            Thread.sleep(POLL);
            now = reads.jobService().job(reads.target().at(job.address()), job.id());
        }
        return DefinitionView.of(now, output(job));
    }

    private List<String> output(Job job) {
        try (LogLines log = reads.output(job)) {
            log.seekTail(MAX_LINES);
            log.stopAtPresentEnd();
            var lines = new ArrayList<String>();
            for (Optional<String> line = log.next(); line.isPresent(); line = log.next()) lines.add(line.get());
            return lines;
        }
    }
}
