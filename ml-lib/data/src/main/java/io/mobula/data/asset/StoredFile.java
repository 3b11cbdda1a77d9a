package io.mobula.data.asset;

import io.mobula.data.file.InputFile;
import io.mobula.data.sql.Session;
import io.mobula.files.Location;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.FolderSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file of a snapshot. Its hash is its version, so it is the same file after it was stored again. */
public record StoredFile(FolderSnapshot snapshot, FolderFile file) implements InputFile {
    @Override
    public String name() {
        return snapshot.location(file);
    }

    @Override
    public long bytes() {
        return file.sizeBytes();
    }

    @Override
    public String version() {
        return file.sha256();
    }

    @Override
    public InputStream open(long offset) throws IOException {
        InputStream in = isOnDisk()
                ? Files.newInputStream(Path.of(name()))
                : Files.newInputStream(
                        snapshot.copyFile(file.path(), Files.createTempFile("mobula-table", ".copy")),
                        StandardOpenOption.DELETE_ON_CLOSE);
        in.skipNBytes(offset);
        return in;
    }

    @Override
    public Path fetch(Session session) throws IOException {
        return isOnDisk() ? Path.of(name()) : snapshot.copyFile(file.path(), session.newFile(".copy"));
    }

    /** If a file is gone or cut, the store is asked for it, and names the problem. */
    private boolean isOnDisk() {
        return !Location.of(name()).isUrl() && Path.of(name()).toFile().length() == bytes();
    }

    @Override
    public void verify() {}
}
