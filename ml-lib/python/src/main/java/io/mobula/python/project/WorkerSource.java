package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.Path;

/** The part of a project that a node needs to start workers. */
public interface WorkerSource {
    /** Runs on the node, before each call. Only the first call fetches the code and builds the environment. */
    Launch prepare() throws IOException, InterruptedException;

    /** Runs on the node, and writes a private copy of the files. */
    default void copyTo(Path folder) throws IOException, InterruptedException {
        unpackTo(folder).copyInto(folder);
    }

    /** Runs on the node, and writes the code and the small files. Returns the data that the copy still lacks. */
    ProjectData unpackTo(Path folder) throws IOException, InterruptedException;
}
