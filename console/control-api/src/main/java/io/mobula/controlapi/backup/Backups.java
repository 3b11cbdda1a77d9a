package io.mobula.controlapi.backup;

import io.mobula.api.spi.AtomicFile;
import io.mobula.backup.BackupArchive;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** The backups in one folder. */
record Backups(FileSystem files, Location folder) {
    /** A draft that has not grown for this long was left by a killed process. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    /** The names of the backups with their sizes, the oldest first. */
    SortedMap<String, Long> sizes() throws IOException {
        if (!folder.isUrl() && !Files.isDirectory(folder.path()))
            throw Files.exists(folder.path())
                    ? new NotDirectoryException(folder.path().toString())
                    : new NoSuchFileException(folder.path().toString());
        var sizes = new TreeMap<String, Long>();
        for (FileEntry file : files.list(folder, 1, Backups::isBackup))
            sizes.put(file.location().name(), file.sizeBytes());
        return sizes;
    }

    /** The file appears whole, or not at all. */
    void write(String name, AtomicFile.Content content) throws IOException {
        if (!folder.isUrl()) {
            if (Files.isRegularFile(folder.path())) throw new IOException(folder.path() + " is a file. Name a folder");
            deleteAbandonedDrafts();
        }
        files.write(folder.resolve(name), content);
    }

    private void deleteAbandonedDrafts() throws IOException {
        Instant limit = Instant.now().minus(ABANDONED);
        for (FileEntry draft : files.list(folder, 1, Backups::isDraft))
            if (draft.written().isBefore(limit)) files.delete(draft.location());
    }

    private static boolean isBackup(String name) {
        return BackupName.parse(name).isPresent();
    }

    private static boolean isDraft(String name) {
        return name.endsWith(AtomicFile.DRAFT) && isBackup(name.replace(AtomicFile.DRAFT, ""));
    }

    /** A downloaded file has no name any more when this returns, and is gone when the archive is closed. */
    BackupArchive open(String name) throws IOException {
        Location file = folder.resolve(name);
        if (!file.isUrl()) return BackupArchive.open(file.path());
        Path copy = Files.createTempFile("mobula-backup", ".zip");
        try (OutputStream out = Files.newOutputStream(copy);
                InputStream in = files.open(file).orElseThrow(() -> new NoSuchFileException(file.toString()))) {
            in.transferTo(out);
            return BackupArchive.open(copy);
        } finally {
            Files.delete(copy);
        }
    }

    void delete(String name) throws IOException {
        files.delete(folder.resolve(name));
    }

    String location(String name) {
        return folder.resolve(name).toString();
    }
}
