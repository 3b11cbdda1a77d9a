package io.mobula.files;

import io.mobula.api.spi.ProgramFiles;
import java.util.Optional;

/**
 * The two things that a process does so that files follow calls. Both are cheap while no file changes.
 *
 * <p>Thread safety: any thread. A method may block while files travel.
 *
 * <p>Failure: {@code FILES_NOT_SENT} and {@code FILE_CONFLICT}.
 */
public interface JobFiles {
    /** For a job whose files do not travel. */
    JobFiles NONE = new JobFiles() {};

    /** Call it before a call or a result leaves this process. Returns a version that has the files written here so far. */
    default long publish() {
        return 0;
    }

    /** Returns when this process has the files of that version. */
    default void await(long version) {}

    /** Like {@link #await}, for the newest version of which this process has heard. */
    default void awaitKnown() {}

    /** Like {@link #await}, but asks the program for its newest version. */
    default void awaitNewest() {}

    /** A file that is still open is published only while no body runs, because it may be half written. */
    default void bodyBegins() {}

    default void bodyEnded() {}

    default Optional<ProgramFiles> forLibraries() {
        return Optional.empty();
    }
}
