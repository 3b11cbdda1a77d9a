package io.mobula.python.project;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the code and the environment of workers. It travels with each task, so it is small. */
public interface ProjectSource extends Serializable {
    /** Runs on the node, before each call. Only the first call fetches the code and builds the environment. */
    Launch prepare() throws IOException, InterruptedException;

    /** Runs on the node, and writes a private copy of the files. */
    void copyTo(Path folder) throws IOException, InterruptedException;

    /** The contents of the files, by their paths. */
    Map<String, byte[]> files();

    /** Empty if the node's own interpreter runs the code. */
    Optional<String> lock();

    ProjectSource withPreload(List<String> modules);
}
