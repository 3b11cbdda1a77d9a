package io.mobula.data.file;

import io.mobula.data.TableException;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** A file that has the same path on the driver and on all nodes. */
record LocalFile(String name, long bytes, String version) implements InputFile {
    /** Some file systems give the same time to all changes within this span. */
    private static final long CLOCK_STEP_MILLIS = 2_000;

    static LocalFile of(Path file, BasicFileAttributes attributes) {
        return new LocalFile(
                file.toString(), attributes.size(), attributes.size() + " bytes of " + attributes.lastModifiedTime());
    }

    @Override
    public boolean isSettled() {
        return System.currentTimeMillis() - Path.of(name).toFile().lastModified() > CLOCK_STEP_MILLIS;
    }

    @Override
    public InputStream open(long offset) throws IOException {
        verify();
        return Channels.newInputStream(Files.newByteChannel(Path.of(name)).position(offset));
    }

    @Override
    public Path fetch(Session session) {
        verify();
        return Path.of(name);
    }

    @Override
    public void verify() {
        Path file = Path.of(name);
        String now;
        try {
            now = of(file, Files.readAttributes(file, BasicFileAttributes.class)).version;
        } catch (IOException e) {
            throw new TableException(
                    TableException.Code.TABLE_FILE_CHANGED,
                    "The file " + name + " was there when the action began, but a task cannot find it. It was deleted,"
                            + " or this node does not share the folder. All nodes need it under the same path.",
                    e);
        }
        if (!now.equals(version)) {
            throw new TableException(
                    TableException.Code.TABLE_FILE_CHANGED,
                    "The file " + name + " has changed while it was read, from " + version + " to " + now
                            + ". Run the action again when the file is complete.");
        }
    }
}
