package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the folder in which {@code mobula._client.archive} describes the files that an upload lacks. */
public final class UploadDescription {
    /** Lies at the top of an upload. */
    public static final String FOLDER = ".mobula/upload";

    private UploadDescription() {}

    /**
     * Whether the folder lies in an upload whose files were chosen on the user's machine. A node must not choose again: it
     * has other lists, and does not know which files Git tracks.
     */
    public static boolean isChosen(Path folder) {
        for (Path top = folder; top != null; top = top.getParent())
            if (Files.exists(top.resolve(FOLDER).resolve("chosen"))) return true;
        return false;
    }

    /**
     * Returns the ignored paths that were left out, relative to the top of the upload. That of a folder ends
     * with a slash, and the suffixes of its files may follow, as in {@code data//csv/json}.
     */
    public static List<String> ignored(Path top) throws IOException {
        Path list = top.resolve(FOLDER).resolve("ignored");
        return Files.exists(list) ? List.of(new String(Files.readAllBytes(list), UTF_8).split("\0", -1)) : List.of();
    }
}
