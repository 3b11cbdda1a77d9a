package io.mobula.api.spi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects whether a file has changed since it was last read. Writing to the file, replacing it or resetting its
 * modification time all change its change time.
 */
public final class FileStamp {
    /**
     * The age at which a file's stamp is reliable. Systems record times in steps of up to this length, so a younger
     * file could change again within the same step.
     */
    private static final long SETTLED_MILLIS = 2_000;

    private FileStamp() {}

    /** The file's size, change time and inode as one word. Empty if the system has no change time, or if the file has just changed. */
    public static Optional<String> of(Path file) throws IOException {
        try {
            Map<String, Object> now = Files.readAttributes(file, "unix:size,ctime,ino");
            FileTime changed = (FileTime) now.get("ctime");
            if (changed.toMillis() > System.currentTimeMillis() - SETTLED_MILLIS) return Optional.empty();
            return Optional.of(now.get("size") + "-" + changed.to(TimeUnit.NANOSECONDS) + "-" + now.get("ino"));
        } catch (UnsupportedOperationException | IllegalArgumentException elsewhere) {
            return Optional.empty();
        }
    }
}
