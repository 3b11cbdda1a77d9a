package io.mobula.workflow;

import java.util.List;

/**
 * An artifact as the records of a run describe it. Its store is not asked, so the contents may be gone.
 *
 * @param location the path or URL of the contents
 * @param run the run that has saved the artifact; empty if no step is known to have saved it
 * @param step the step of that run; empty if the run is
 * @param cached whether the step took the artifact from the cached result of an earlier one
 * @param inputs the artifacts that the step has read
 */
public record ArtifactStatus(
        String name,
        String sha256,
        long sizeBytes,
        String location,
        String run,
        String step,
        boolean cached,
        List<Artifact.Input> inputs) {

    public ArtifactStatus {
        inputs = List.copyOf(inputs);
    }
}
