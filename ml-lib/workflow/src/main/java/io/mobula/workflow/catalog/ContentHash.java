package io.mobula.workflow.catalog;

import io.mobula.api.spi.RunStorage;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.spi.Glob;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Hashes the names and the contents of the files at a location. In S3, a file's ETag and size stand for its contents. */
public final class ContentHash {
    private ContentHash() {}

    /** Empty if there is no such file or folder, or if no file matches the wildcards. */
    public static Optional<String> of(String path, RunStorage storage) throws IOException {
        Location location = Location.of(path);
        boolean exists = !location.isUrl() && Files.exists(location.path());
        Optional<Glob> glob = CatalogPaths.hasWildcard(path) && !exists ? Optional.of(Glob.of(path)) : Optional.empty();
        Location folder = Location.of(glob.map(Glob::folder).orElse(path));
        List<FileEntry> files = StorageModule.filesAt(location)
                .list(
                        folder,
                        glob.map(Glob::depth).orElse(FileSystem.ANY_DEPTH),
                        name -> glob.isEmpty()
                                || glob.get().matches(name)
                                || folder.resolve(name).equals(location));
        if (files.isEmpty() && !(exists && Files.isDirectory(location.path()))) return Optional.empty();

        Optional<FileEntry> single =
                files.stream().filter(file -> file.location().equals(location)).findAny();
        var contents = new TreeMap<String, String>();
        if (single.isPresent()) contents.put("", contents(single.get(), storage));
        else for (FileEntry file : files) contents.put(file.location().relativeTo(folder), contents(file, storage));
        return Optional.of(StoredVersion.digest(new HashInput().map(contents, HashInput::text)));
    }

    private static String contents(FileEntry file, RunStorage storage) throws IOException {
        return file.location().isUrl()
                ? file.version() + " " + file.sizeBytes()
                : storage.hashFile(file.location().path());
    }
}
