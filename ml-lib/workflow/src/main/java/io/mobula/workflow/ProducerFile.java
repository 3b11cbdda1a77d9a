package io.mobula.workflow;

import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.workflow.artifact.ArtifactLineage;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The JSON file beside the contents of an artifact that holds its {@link Artifact.Producer}. */
final class ProducerFile {
    private static final int MOST_INPUTS = 1_000;

    private ProducerFile() {}

    static void write(Artifact<?> artifact, ArtifactTracker tracker) throws IOException {
        List<Artifact.Input> inputs = tracker.uses().stream()
                .filter(ArtifactUse::isRead)
                .limit(MOST_INPUTS)
                .map(use -> ArtifactLineage.input(use, use.origin()))
                .toList();
        var producer =
                new Artifact.Producer(tracker.step().run(), tracker.step().step(), inputs);
        ArtifactStore store = artifact.store();
        store.keys().put(key(store, artifact.sha256()), JsonMapper.shared().writeValueAsBytes(producer));
    }

    /** Empty if the file is missing or damaged: the contents can be used without it. */
    static Optional<Artifact.Producer> read(Artifact<?> artifact) throws IOException {
        Optional<InputStream> file = artifact.store().get(key(artifact.store(), artifact.sha256()));
        if (file.isEmpty()) return Optional.empty();
        try (InputStream in = file.get()) {
            return Optional.ofNullable(JsonMapper.shared().readValue(in.readAllBytes(), Artifact.Producer.class));
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }

    static String key(ArtifactStore store, String sha256) {
        return store.artifacts().key(sha256) + ".producer.json";
    }
}
