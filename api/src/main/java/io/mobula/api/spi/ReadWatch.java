package io.mobula.api.spi;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Collects the paths that any process of this machine opens in some folders. Thread safety: any thread. */
public interface ReadWatch extends AutoCloseable {
    /** The files and the listed folders so far. Empty if the kernel has dropped events. */
    Optional<Set<Path>> opened();

    /** The files that were read, and then written or replaced. */
    Set<Path> edited();

    /** The files that were read before any writer had closed them. */
    Set<Path> readFirst();

    /** From now on, {@link #edited} and {@link #readFirst} ignore all that has happened so far. */
    void forgetOrder();

    @Override
    void close();
}
