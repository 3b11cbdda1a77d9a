package io.mobula.api.spi;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Collects the paths that any process of this machine opens in some folders. Thread safety: any thread. */
public interface ReadWatch extends AutoCloseable {
    /** The files and the listed folders so far. Empty if the kernel has dropped events. */
    Optional<Set<Path>> opened();

    /** The files that a reader has closed. */
    Set<Path> read();

    /** The files that were read before a writer had closed or replaced them for the last time, or that had no writer. */
    Set<Path> readEarly();

    /** From now on, {@link #read} and {@link #readEarly} ignore all that has happened so far. */
    void forgetOrder();

    @Override
    void close();
}
