package io.mobula.controlapi.runs;

import io.mobula.api.spi.PrintableText;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.Texts;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStatus;
import io.mobula.workflow.Run;
import io.mobula.workflow.artifact.KeptArtifacts;
import java.util.List;
import java.util.Optional;

/** Lists the artifacts of a run and what they were made from. */
record RunArtifacts(RunReader reader) {
    private static final int MOST_INPUTS = 100;

    record Json(
            String name,
            String sha256,
            long sizeBytes,
            String location,
            Optional<String> run,
            Optional<String> step,
            boolean cached,
            boolean downloadable,
            List<String> inputs) {
        static Json of(ArtifactStatus artifact) {
            return new Json(
                    artifact.name(),
                    artifact.sha256(),
                    artifact.sizeBytes(),
                    artifact.location(),
                    Texts.unlessEmpty(artifact.run()),
                    Texts.unlessEmpty(artifact.step()),
                    artifact.cached(),
                    KeptArtifacts.isKept(artifact.location()),
                    artifact.inputs().stream()
                            .limit(MOST_INPUTS)
                            .map(Artifact.Input::name)
                            .toList());
        }
    }

    Page<Json> list(ApiRequest request) {
        String id = request.path("id");
        // Reading the artifacts takes a pass over all events, which most runs can be spared.
        List<ArtifactStatus> all =
                reader.steps(id).usesArtifacts() ? reader.handle(id).artifacts() : List.of();
        return Page.of(all, request.paging()).map(Json::of);
    }

    Page<Json> lineage(ApiRequest request) {
        Run<?> run = reader.handle(request.path("id"));
        return Page.of(run.lineage(find(run, request)), request.paging()).map(Json::of);
    }

    /** A store has its own permissions, so the server reads only what the run keeps. */
    Reply download(ApiRequest request) {
        ArtifactStatus artifact = find(reader.handle(request.path("id")), request);
        if (!KeptArtifacts.isKept(artifact.location()))
            throw ApiException.conflict(
                    "The run does not keep this artifact. Read it at " + PrintableText.of(artifact.location()) + ".");
        return RunValues.download(artifact.name(), out -> KeptArtifacts.write(reader.client(), artifact, out));
    }

    private static ArtifactStatus find(Run<?> run, ApiRequest request) {
        String name = request.query("name").orElseThrow();
        Optional<String> step = request.query("step");
        return run.artifacts().reversed().stream()
                .filter(saved ->
                        saved.name().equals(name) && step.orElse(saved.step()).equals(saved.step()))
                .findFirst()
                .orElseThrow(() -> ApiException.notFound("Run " + run.id() + " has no artifact '"
                        + PrintableText.of(name) + "'. /api/v1/runs/{id}/artifacts lists those that it has."));
    }
}
