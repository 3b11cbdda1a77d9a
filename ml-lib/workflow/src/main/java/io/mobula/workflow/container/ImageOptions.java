package io.mobula.workflow.container;

import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An image, and the way in which a command runs it.
 *
 * @param usesEntrypoint whether the image's entry point takes the place of the command's first word
 * @param workdir an absolute path or {@link #WORKDIR_OF_IMAGE}; empty for the command's folder
 */
public record ImageOptions(
        String name,
        boolean usesEntrypoint,
        Optional<String> workdir,
        Command.Pull pull,
        Optional<Bytes> sharedMemory,
        Optional<String> podTemplate) {
    public static final String WORKDIR_OF_IMAGE = "image";

    public ImageOptions {
        Image.checkName(name);
        if (workdir.isPresent() && !workdir.get().matches(WORKDIR_OF_IMAGE + "|/\\P{Cntrl}*"))
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(workdir.get())
                            + "' cannot be the working folder of a container. Give an absolute path, or 'image' for the image's own");
        if (sharedMemory.isPresent() && sharedMemory.get().count() == 0)
            throw new IllegalArgumentException("The size of shared memory must be more than 0");
        if (podTemplate.isPresent() && !podTemplate.get().matches("[a-z0-9][a-z0-9.-]{0,252}"))
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(podTemplate.get())
                            + "' is not the name of a pod template. Use a-z, 0-9, '-' and '.', and begin with a letter or a digit");
    }

    static ImageOptions of(String name) {
        return new ImageOptions(name, false, Optional.empty(), Command.Pull.ALWAYS, Optional.empty(), Optional.empty());
    }

    ImageOptions withSharedMemory(Optional<Bytes> size) {
        return new ImageOptions(name, usesEntrypoint, workdir, pull, size, podTemplate);
    }

    /** Adds the options that choose the code which runs. Assets store the hash, so these texts never change. */
    public void addCodeTo(HashInput code) {
        code.text(name);
        if (usesEntrypoint) code.text("=entrypoint");
        workdir.ifPresent(code::text);
        podTemplate.ifPresent(template -> code.text("=pod" + template));
    }

    /** The words of the command that the engine gets. */
    List<String> arguments(List<String> words) {
        return usesEntrypoint ? words.subList(1, words.size()) : words;
    }

    /** Empty for the working folder of the image. */
    Optional<String> workingFolder(Path commandFolder) {
        return Optional.of(workdir.orElse(commandFolder.toString())).filter(path -> !path.equals(WORKDIR_OF_IMAGE));
    }
}
