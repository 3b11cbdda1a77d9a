package io.mobula.data.file;

import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;

/** A file to read, in the state in which it was listed. */
public interface InputFile extends Serializable {
    /**
     * The files of a pattern, sorted by name.
     *
     * <p>Failure: {@code TABLE_NO_FILES} if there are none.
     *
     * @param pattern a result of {@link #absolute}
     */
    static List<InputFile> list(String pattern) {
        return LocalFiles.list(pattern);
    }

    /** The pattern in a form that means the same in every process. */
    static String absolute(String pattern) {
        return LocalFiles.absolute(pattern);
    }

    /** The whole path or address. */
    String name();

    long bytes();

    /** A text that changes with the content, such as the time of the last change. */
    String version();

    /** The file on this machine. A remote file is copied into the session's folder. */
    Path fetch(Session session) throws IOException;

    /** Failure: {@code TABLE_FILE_CHANGED} if the content that was read may not be the listed one. */
    void verify();
}
