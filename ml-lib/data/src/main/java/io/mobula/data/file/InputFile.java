package io.mobula.data.file;

import io.mobula.data.sql.Session;
import io.mobula.files.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file to read, in the state in which it was listed. */
public interface InputFile extends Serializable {
    /**
     * The files of a pattern, sorted by name.
     *
     * <p>Failure: {@code TABLE_NO_FILES} if there are none.
     *
     * @param pattern a result of {@link #absolutePattern}
     */
    static List<InputFile> list(String pattern) {
        return TableFiles.of(pattern).files();
    }

    /** Checks the pattern of a reader, and returns it in a form that means the same in every process. */
    static String absolutePattern(String pattern) {
        String absolute = absolute(pattern); // on a disk without its last slash, so it would select files
        if (pattern.matches("(?s).*[*?].*/")
                && !pattern.endsWith("/**/")
                && !Location.of(pattern).isUrl()
                && !Files.exists(Path.of(absolute)))
            throw new IllegalArgumentException(
                    "The pattern %s ends with a slash, so it selects no files. Write %s** for the files in those folders"
                            .formatted(pattern, pattern));
        return absolute;
    }

    /** The path or address of a table in a form that means the same in every process. */
    static String absolute(String location) {
        if (location.isBlank()) throw new IllegalArgumentException("The path of a table must not be blank");
        return Location.of(location).isUrl()
                ? location
                : Path.of(location).toAbsolutePath().toString();
    }

    /** The whole path or address. */
    String name();

    long bytes();

    /** A text that changes with the content, such as the time of the last change. */
    String version();

    /** A text that differs after any change from now on, but may also differ between machines. Empty if there is none. */
    default Optional<String> stamp() {
        return Optional.of(version());
    }

    /** Reads the file from this byte on, without a copy. */
    InputStream open(long offset) throws IOException;

    /** The contents of a small file in the same folder. Empty if there is none. */
    default Optional<byte[]> readSibling(String sibling) throws IOException {
        return Optional.empty();
    }

    /** The file on this machine. A remote file is copied into the session's folder. */
    Path fetch(Session session) throws IOException;

    /** Failure: {@code TABLE_FILE_CHANGED} if the content that was read may not be the listed one. */
    void verify();
}
