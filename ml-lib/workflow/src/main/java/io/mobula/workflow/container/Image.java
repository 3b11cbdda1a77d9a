package io.mobula.workflow.container;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.Value;
import io.mobula.workflow.Command;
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

    /** Takes the place of {@link #LOCATION} if the step does not ask the registry for a newer image. */
    private static final String LOCATION_ON_NODE = "image-on-node:";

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

    /** The policy that holds for this name: some names have no registry, and a digest cannot move. */
    static Command.Pull pullOf(String name, Command.Pull wanted) {
        if (isFile(name) || name.startsWith("localhost/")) return Command.Pull.NEVER;
        return wanted == Command.Pull.ALWAYS && name.contains("@sha256:") ? Command.Pull.MISSING : wanted;
    }

    /** Records this image as an input of the step on this thread. */
    void recordUse(Command.Pull policy) {
        String location = (policy == Command.Pull.ALWAYS ? LOCATION : LOCATION_ON_NODE) + name;
        var use = new ArtifactUse(name, sha256, sizeBytes, location, ArtifactUse.Origin.UNKNOWN, Value.NOTHING);
        ArtifactTracker.find().ifPresent(step -> step.add(use));
    }

    /** Whether a step has used an image whose name no longer has the same digest. The checks for one run share a pull. */
    public static boolean hasChanged(ArtifactUse use, String run) {
        boolean pulls = use.location().equals(LOCATION + use.name());
        if (!pulls && !use.location().equals(LOCATION_ON_NODE + use.name())) return false;
        if (!isFile(use.name()) && use.name().contains("@sha256:")) return false;
        if (Engines.isKubectl(Engines.setting())) {
            RunWarnings.warn(
                    LOG,
                    "Kubernetes does not tell whether the tag " + use.name()
                            + " has moved, so its step runs again. Write NAME@sha256:DIGEST");
            return true;
        }
        Command.Pull policy = pulls ? Command.Pull.ALWAYS : Command.Pull.NEVER;
        try {
            return !MovingTags.findCurrent(
                            Engines.ofNode(), use.name(), policy, run, text -> RunWarnings.warn(LOG, text))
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
