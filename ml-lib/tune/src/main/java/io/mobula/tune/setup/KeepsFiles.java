package io.mobula.tune.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A trial whose saved sweep keeps the files that it has written. */
public interface KeepsFiles {
    /** False if the sweep is not saved. */
    boolean keepsFiles();

    /** Also works after the trial was stopped. The map has the files by their paths in the sweep. */
    void keepFiles(Map<String, Path> files) throws IOException;
}
