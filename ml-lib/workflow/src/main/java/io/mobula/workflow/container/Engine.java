package io.mobula.workflow.container;

import io.mobula.workflow.Command;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A program of the node that runs containers. Thread safety: any thread. */
sealed interface Engine permits OciEngine, Apptainer {
    EngineProgram program();

    /** Empty if this node does not have the image. */
    Optional<Image> find(String name) throws IOException, InterruptedException;

    /** Fetches an image from its registry, and returns the engine's answer. */
    EngineProgram.Answer pull(String name) throws IOException, InterruptedException;

    /** Whether the image that this node has under the name came from a registry, and was not built or loaded here. */
    boolean isFromRegistry(String name) throws IOException, InterruptedException;

    /** The image as {@code NAME@sha256:DIGEST}; empty if the engine knows no digest of a registry. */
    default Optional<String> nameInRegistry(Image image) throws IOException, InterruptedException {
        return Optional.empty();
    }

    /** Changes the builder so that it runs its words in the container. */
    void wrap(ProcessBuilder builder, Container container) throws IOException, InterruptedException;

    /** The words that end and remove the container; none if it ends with the processes of its command. */
    List<String> removal(Container container);

    /**
     * Finds the image, and pulls it as far as the policy says.
     *
     * @param occasion see {@link MovingTags#findCurrent}
     */
    default Image obtain(String name, Command.Pull policy, String occasion) throws IOException, InterruptedException {
        Optional<Image> present = MovingTags.findCurrent(this, name, policy, occasion, System.err::println);
        if (present.isPresent()) return present.get();
        String missing = "The image " + name + " is not on this node";
        if (policy == Command.Pull.NEVER)
            throw new IOException(
                    missing
                            + ", and its step never pulls it. Put the image on each node that may run the step, or change \"pull\"");
        if (Image.pullOf(name, policy) == Command.Pull.NEVER)
            throw new IOException(missing + ", and its name has no registry to pull it from. Check the name, or put"
                    + " the image on each node that may run the step");
        System.err.println("Pulling the image " + name + " with " + program().name());
        EngineProgram.Answer pulled = pull(name);
        return find(name)
                .orElseThrow(() -> new IOException(missing + ", and "
                        + program().name() + " could not pull it: "
                        + pulled.reason() + ". Check the name and the tag; for a private image, log the node's user in"
                        + " to the registry"));
    }

    /** The engine's exit code if it could not start a container. */
    int codeOfOwnFailure();
}
