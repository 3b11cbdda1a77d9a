package io.mobula.serve.util;

import io.mobula.workflow.folder.UploadDescription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Refuses a file or folder of a deployment if an upload has left it out as ignored. */
public final class IgnoredFiles {
    private IgnoredFiles() {}

    /** @param file an absolute path, which need not be in an upload */
    public static void requireUploaded(String deployment, Path file) {
        if (Files.exists(file)) return;
        for (Path top = file; top != null; top = top.getParent())
            for (Path ignored : missingIn(top))
                if (file.startsWith(ignored)) throw refusal(deployment, top.relativize(ignored));
    }

    private static List<Path> missingIn(Path top) {
        try {
            return UploadDescription.ignored(top).stream()
                    .map(entry -> top.resolve(entry.split("//", 2)[0]))
                    .filter(Files::notExists)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read which files the upload in " + top + " lacks: " + e, e);
        }
    }

    private static IllegalArgumentException refusal(String deployment, Path ignored) {
        return new IllegalArgumentException("Deployment " + deployment + " needs " + ignored
                + ", which was not uploaded because Git ignores it or it may be private. To send it, add the line !/"
                + ignored.getFileName() + " to the file " + ignored.resolveSibling(".mobulaignore"));
    }
}
