package io.mobula.run.reads;

import io.mobula.api.spi.ProjectWatch;
import io.mobula.api.spi.RunStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the data files of the project that are read while a long-lived object is created, such as a replica's. */
public final class LoadedFiles implements AutoCloseable {
    private static final int DIGITS = 16;

    private final RunStorage storage;
    private final ProjectWatch watch;

    private LoadedFiles(RunStorage storage, ProjectWatch watch) {
        this.storage = storage;
        this.watch = watch;
    }

    /** Empty if this system cannot tell which files are opened. */
    public static Optional<LoadedFiles> begin(RunStorage storage) {
        return storage.watchProject().map(watch -> new LoadedFiles(storage, watch));
    }

    /** The digests of the first {@link ReadTracker#MAX_READS} files, by their paths from the working folder. */
    public Map<String, String> soFar() {
        var digests = new TreeMap<String, String>();
        for (Path file : watch.onlyRead().stream()
                .filter(one -> ProjectReads.isData(one) && !FileDigests.isDatabase(one))
                .sorted()
                .limit(ReadTracker.MAX_READS)
                .toList())
            try {
                digests.put(
                        ProjectReads.relative(file).toString(),
                        storage.hashFile(file).substring(0, DIGITS));
            } catch (IOException gone) {
                // It was a temporary file.
            }
        return digests;
    }

    @Override
    public void close() {
        watch.close();
    }
}
