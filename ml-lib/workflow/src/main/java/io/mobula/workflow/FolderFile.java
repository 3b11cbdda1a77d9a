package io.mobula.workflow;

import io.mobula.workflow.folder.Blobs;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One file of a {@link FolderSnapshot}.
 *
 * @param path relative, with slashes, such as {@code images/a.png}; without {@code ..}, backslashes or control characters
 * @param sha256 the hash of the contents, in 64 hexadecimal digits
 */
public record FolderFile(String path, String sha256, long sizeBytes) {
    public FolderFile {
        FolderPaths.check(path);
        if (!Blobs.isHash(sha256) || sizeBytes < 0)
            throw new IllegalArgumentException("File " + path + " needs a hash of 64 hexadecimal digits and a size");
    }

    /**
     * Stores the contents of a file for a later {@link FolderChange#add}. So many tasks can write the files of one
     * snapshot.
     */
    public static FolderFile save(ArtifactStore store, String path, Path file) throws IOException {
        return LocalFiles.save(store.keys(), path, file);
    }
}
