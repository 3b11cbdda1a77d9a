package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.Path;

/** The part of a project that a node needs to start workers. */
public interface WorkerSource {
    /** Runs on the node, before each call. Only the first call fetches the code and builds the environment. */
    Launch prepare() throws IOException, InterruptedException;

    /** Runs on the node, and writes a private copy of the files. */
    void copyTo(Path folder) throws IOException, InterruptedException;
}
