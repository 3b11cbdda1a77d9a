package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.folder.Blobs;
import io.mobula.workflow.folder.Edits;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.Index;
import io.mobula.workflow.folder.LocalFiles;
import io.mobula.workflow.folder.Parallel;
import io.mobula.workflow.folder.StoreKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Takes the files to put into a {@link FolderSnapshot} and to remove from it. They count in the order of the calls, and
 * take effect together.
 *
 * <p>Failure: {@code IllegalArgumentException} for a wrong {@linkplain FolderFile#path path}. {@link IOException} for a file
 * that changes while it is read.
 *
 * <p>Thread safety: any thread.
 */
@CanIgnoreReturnValue
public final class FolderChange {
    /** Describes a change. It is called once. */
    @FunctionalInterface
    public interface Editor {
        void edit(FolderChange change) throws IOException;
    }

    private final StoreKeys store;
    private final Index base;
    private final Edits edits;

    FolderChange(StoreKeys store, Index base, Edits edits) {
        this.store = store;
        this.base = base;
        this.edits = edits;
    }

    /** Puts a copy of a file of any size. */
    public FolderChange put(String path, Path file) throws IOException {
        return add(LocalFiles.save(store, path, file));
    }

    public FolderChange put(String path, byte[] contents) throws IOException {
        return write(path, out -> out.write(contents));
    }

    /** Puts the bytes that the writer writes, without holding them in memory. */
    public FolderChange write(String path, ArtifactStore.Writer contents) throws IOException {
        FolderPaths.check(path);
        Blobs.Blob blob = Blobs.contents(store).write(contents);
        return add(new FolderFile(path, blob.sha256(), blob.sizeBytes()));
    }

    /**
     * Puts all files below a local folder, and keeps the other files. Unchanged files are read, but not stored again.
     * Symbolic links and special files are refused; empty folders and permissions are not kept.
     *
     * @param path the folder in the snapshot; empty for its top
     */
    public FolderChange putFolder(String path, Path folder) throws IOException {
        String prefix = FolderPaths.prefix(path);
        var files = List.copyOf(LocalFiles.list(folder).entrySet());
        refuseStoreWithin(folder);
        Parallel.forEach(files, "Stored", file -> {
            String target = prefix + file.getKey();
            Optional<FolderFile> old = base.find(target);
            if (old.isPresent() && LocalFiles.hasContents(file.getValue(), old.get())) add(old.get());
            else put(target, file.getValue());
        });
        return this;
    }

    /** Puts a file that is in the same store: one of another snapshot, or one from {@link FolderFile#save}. */
    public FolderChange add(FolderFile file) {
        edits.put(file);
        return this;
    }

    /** Removes a file, or a folder with all its files. Nothing happens if there is none. */
    public FolderChange remove(String path) {
        String prefix = FolderPaths.prefix(path.isEmpty() ? FolderPaths.check(path) : path);
        if (!path.endsWith("/")) edits.removeFile(path);
        edits.removeFolder(prefix);
        return this;
    }

    /** Removes all files. */
    public FolderChange clear() {
        edits.removeFolder("");
        return this;
    }

    private void refuseStoreWithin(Path folder) throws IOException {
        String location = store.location("");
        if (location.contains("://") || !Files.exists(Path.of(location))) return;
        if (Path.of(location).toRealPath().startsWith(folder.toRealPath()))
            throw new IOException(PrintableText.of("Could not save " + folder + ": it contains its own store "
                    + location + ". Use a store outside it"));
    }
}
