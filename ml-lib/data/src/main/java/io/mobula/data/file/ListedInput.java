package io.mobula.data.file;

import io.mobula.api.spi.FileStamp;
import io.mobula.data.TableException;
import io.mobula.data.TableException.Code;
import io.mobula.data.sql.Session;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** A file from a listing. One on a disk has the same path on the driver and on all nodes. */
record ListedInput(FileSystem files, FileEntry entry) implements InputFile {
    private static final int BUFFER_BYTES = 1 << 16;

    @Override
    public String name() {
        return entry.location().toString();
    }

    @Override
    public long bytes() {
        return entry.sizeBytes();
    }

    @Override
    public String version() {
        return entry.version();
    }

    /** A copy may keep the size and the time of modification, but not the time of the last change. */
    @Override
    public Optional<String> stamp() {
        if (entry.location().isUrl()) return Optional.of(version());
        try {
            return FileStamp.of(entry.location().path());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public InputStream open(long offset) throws IOException {
        verify();
        return files.open(entry, offset)
                .orElseThrow(() -> new TableException(
                        Code.TABLE_FILE_CHANGED,
                        "The file " + name() + " was replaced or deleted while it was read. Run the action again."));
    }

    @Override
    public Path fetch(Session session) throws IOException {
        verify();
        if (!entry.location().isUrl()) return entry.location().path();
        Path copy = session.newFile(".copy");
        try (InputStream in = reading(() -> open(0));
                OutputStream out = Files.newOutputStream(copy)) {
            var buffer = new byte[BUFFER_BYTES];
            for (int count; (count = reading(() -> in.read(buffer))) >= 0; ) out.write(buffer, 0, count);
        }
        return copy;
    }

    @Override
    public Optional<byte[]> readSibling(String sibling) throws IOException {
        Location file = Location.of(name().substring(0, name().lastIndexOf('/') + 1) + sibling);
        try (InputStream in = files.open(file).orElse(null)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        }
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    /** Callers take an {@code IOException} for a failure of the local disk. */
    private <T> T reading(Read<T> read) {
        try {
            return read.run();
        } catch (IOException e) {
            throw new TableException(Code.TABLE_BAD_FILE, e.getMessage() + ".", e);
        }
    }

    /** A server has refused other versions itself. */
    @Override
    public void verify() {
        if (entry.location().isUrl()) return;
        String now;
        try {
            now = files.find(entry.location())
                    .orElseThrow(() -> new NoSuchFileException(name()))
                    .version();
        } catch (IOException e) {
            throw new TableException(
                    Code.TABLE_FILE_CHANGED,
                    "The file " + name()
                            + " was there when the action began, but a task cannot find it. It was deleted,"
                            + " or this node does not share the folder. All nodes need it under the same path.",
                    e);
        }
        if (!now.equals(version()))
            throw new TableException(
                    Code.TABLE_FILE_CHANGED,
                    "The file " + name() + " has changed while it was read, from " + version() + " to " + now
                            + ". Run the action again when the file is complete.");
    }
}
