package io.mobula.workflow.artifact;

import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.RunClient;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Digests;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.ArtifactStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Objects;

/**
 * Artifacts that need no store, because their run keeps them like the result of a step. Their records have the saved
 * contents in the place of the store.
 */
public final class KeptArtifacts {
    private static final String LOCATION = "run:";

    private KeptArtifacts() {}

    public static void save(ArtifactTracker step, String name, byte[] contents) {
        String sha256 = Digests.hex(Digests.sha256(contents));
        Value saved = step.values().save(contents, "the artifact " + name);
        step.add(new ArtifactUse(name, sha256, contents.length, LOCATION + sha256, step.step(), saved));
    }

    public static boolean isKept(String location) {
        return location.startsWith(LOCATION);
    }

    /** Writes the contents with their secrets masked, and closes the stream. */
    public static void write(RunClient client, ArtifactStatus artifact, OutputStream out) throws IOException {
        var found = new ArrayList<Value>();
        client.store().events(artifact.run(), 0, event -> {
            if (event instanceof RunEvent.Used(var _, ArtifactUse use)
                    && use.location().equals(artifact.location())) found.add(use.store());
        });
        if (found.isEmpty()) throw new IOException("Run " + artifact.run() + " no longer has " + artifact.name());
        Value saved = found.getLast();
        Object contents = new Values(client.storage(), ClassLoader.getPlatformClassLoader()).load(saved);
        SecretMask secrets = client.storage().secretsIn(saved.saved());
        try (out;
                var masked = new MaskedStream(out, () -> secrets)) {
            masked.write((byte[]) Objects.requireNonNull(contents));
        }
    }
}
