package io.mobula.api.spi;

import java.nio.file.Path;
import java.util.Set;

/**
 * Collects the files of the program's project that any process of this machine opens. The project has the files that would
 * travel with the program. Thread safety: any thread.
 */
public interface ProjectWatch extends AutoCloseable {

    /**
     * The files that were opened, by their absolute paths.
     *
     * @param read the files that were not changed
     * @param isComplete false if the project has too many folders, or if the kernel has dropped events
     */
    record Use(Set<Path> read, Set<Path> written, boolean isComplete) {}

    Use soFar();

    /** The files that were read so far, without those that a process has open for writing. It takes milliseconds. */
    Set<Path> onlyRead();

    /** The files that existed at the beginning, were read, and have changed since. */
    Set<Path> edited();

    /** The files that existed at the beginning, were written or replaced, and then read. */
    Set<Path> readBack();

    @Override
    void close();
}
