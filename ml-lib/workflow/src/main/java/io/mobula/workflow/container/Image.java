package io.mobula.workflow.container;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.Value;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An image as one node has it now.
 *
 * @param name the name that the command gives
 * @param sha256 the digest of the contents, without {@code sha256:}
 * @param source the argument with which the engine runs exactly these contents
 */
public record Image(String name, String sha256, long sizeBytes, String source) {
    private static final Logger LOG = LoggerFactory.getLogger(Image.class);
    private static final int MAX_NAME_CHARS = 1_000;

    /** An optional registry, a repository, an optional tag and an optional digest. */
    private static final Pattern REFERENCE = Pattern.compile(
            "([a-zA-Z0-9][a-zA-Z0-9.-]*(:\\d+)?/)?[a-z0-9][a-z0-9._/-]*(:\\w[\\w.-]*)?(@sha256:[0-9a-f]{64})?");

    private static final Pattern FILE = Pattern.compile("/\\P{Cntrl}+\\.sif");

    /** Begins the location under which a step records an image among the artifacts that it has read. */
    private static final String LOCATION = "image:";

    /** Throws {@link IllegalArgumentException} for a text that an engine could take for something else than an image. */
    public static void checkName(String name) {
        if (name.length() <= MAX_NAME_CHARS
                && (REFERENCE.matcher(name).matches() || FILE.matcher(name).matches())) return;
        throw new IllegalArgumentException("'" + PrintableText.of(name) + "' is not the name of an image. Write it like"
                + " docker.io/library/python:3.13 or NAME@sha256:DIGEST, or give the absolute path of a .sif file");
    }

    static boolean isFile(String name) {
        return name.startsWith("/");
    }

    ArtifactUse use() {
        return new ArtifactUse(name, sha256, sizeBytes, LOCATION + name, ArtifactUse.Origin.UNKNOWN, Value.NOTHING);
    }

    /** Whether a step has used an image whose name no longer has the same digest. The checks for one run share a pull. */
    public static boolean hasChanged(ArtifactUse use, String run) {
        if (!use.location().equals(LOCATION + use.name())) return false;
        if (!isFile(use.name()) && use.name().contains("@sha256:")) return false;
        try {
            return !MovingTags.findCurrent(Engines.ofNode(), use.name(), run, text -> RunWarnings.warn(LOG, text))
                    .map(Image::sha256)
                    .equals(Optional.of(use.sha256()));
        } catch (IOException unknown) {
            RunWarnings.warn(
                    LOG,
                    "Could not check the image " + use.name() + ", so its step runs again: " + unknown.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return true;
    }
}
