package io.mobula.workflow;

import io.mobula.run.asset.StoredVersion;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The record of one making of an {@link Asset}. If the data has not changed, several records have the same version.
 *
 * @param producer empty for data from outside
 * @param inputs the version of each asset that it was made from; the empty text for an asset that had none
 */
public record AssetVersion(
        String version,
        Instant recorded,
        Optional<Step> producer,
        Map<String, String> inputs,
        Map<String, String> metadata,
        List<AssetCheck> checks) {
    /**
     * The step that has made a version. Its run may have been deleted.
     *
     * @param code the hash of the step's code, or the asset's {@link Asset#codeVersion}
     * @param scheduledFor the time that the run stands for
     */
    public record Step(String workflow, String run, String path, String code, Instant scheduledFor) {}

    static AssetVersion of(StoredVersion made) {
        return new AssetVersion(
                made.version(),
                Instant.ofEpochMilli(made.recordedMillis()),
                made.producer()
                        .map(step -> new Step(
                                step.workflow(),
                                step.run(),
                                step.step(),
                                step.code(),
                                Instant.ofEpochMilli(step.scheduledMillis()))),
                Collections.unmodifiableMap(made.inputs()),
                Collections.unmodifiableMap(made.report().metadata()),
                made.report().checks().stream().map(AssetCheck::of).toList());
    }
}
