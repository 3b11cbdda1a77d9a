package io.mobula.workflow.container;

import io.mobula.workflow.Command;
import java.io.IOException;
import java.util.Optional;

/**
 * The image that a name stood for at one time. Any node can look for it later, also after the tag has moved.
 *
 * @param sha256 as in {@link Image}
 * @param inRegistry {@code NAME@sha256:DIGEST}, if the engine knows the registry's digest
 */
public record PinnedImage(String name, String sha256, Optional<String> inRegistry) {
    /**
     * Finds or pulls the image that the name stands for now.
     *
     * @param occasion calls with the same text share one pull of a tag
     */
    public static PinnedImage current(String name, String occasion) throws IOException, InterruptedException {
        Engine engine = Engines.ofNode();
        Image image = engine.obtain(name, Command.Pull.ALWAYS, occasion);
        boolean hasDigest = !Image.isFile(name) && name.contains("@sha256:");
        return new PinnedImage(name, image.sha256(), hasDigest ? Optional.of(name) : engine.nameInRegistry(image));
    }

    /** Finds this image on the node, or pulls it by its digest. */
    Image obtain(Engine engine) throws IOException, InterruptedException {
        Optional<Image> present =
                engine.find(name).filter(image -> image.sha256().equals(sha256));
        if (present.isEmpty()) present = engine.find("sha256:" + sha256);
        if (present.isPresent()) return present.get();
        if (inRegistry.isPresent()) return engine.obtain(inRegistry.get(), Command.Pull.MISSING, sha256);
        throw new IOException("The image " + name + " is pinned to sha256:" + sha256 + ", which this node does not have"
                + " and cannot pull. Copy that image to each node, or deploy again with NAME@sha256:DIGEST");
    }
}
