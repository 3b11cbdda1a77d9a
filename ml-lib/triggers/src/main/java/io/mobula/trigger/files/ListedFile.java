package io.mobula.trigger.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.files.FileEntry;
import io.mobula.run.log.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;

/**
 * A file at the time of a listing.
 *
 * @param address the absolute path, or the {@code s3://} address
 * @param stamp a text that changes with the contents
 */
public record ListedFile(String address, long changedMillis, String stamp) {
    /** The most files that a listing looks at. Each takes ten bytes in one transaction of the journal. */
    public static final int MOST = 100_000;

    static ListedFile of(Path file, BasicFileAttributes attributes) {
        return new ListedFile(
                PathText.of(file), attributes.lastModifiedTime().toMillis(), Long.toString(attributes.size()));
    }

    static ListedFile of(FileEntry object) {
        return new ListedFile(object.location().toString(), object.written().toEpochMilli(), object.version());
    }

    /** A hash of the address, the time and the stamp. Triggers store it, so it must never change. */
    public long fingerprint() {
        return ByteBuffer.wrap(Digests.sha256((address + "\0" + changedMillis + "\0" + stamp).getBytes(UTF_8)))
                .getLong();
    }

    /** Whether a part of the path begins with a dot, as those of unfinished copies often do. */
    static boolean isHidden(String relativePath) {
        return relativePath.startsWith(".") || relativePath.contains("/.");
    }

    static IOException tooMany() {
        return new IOException(String.format(
                Locale.ROOT, "it has more than %,d files. Move old ones away, or watch a part of it", MOST));
    }
}
