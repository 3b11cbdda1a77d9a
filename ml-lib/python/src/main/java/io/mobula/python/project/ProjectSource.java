package io.mobula.python.project;

import java.io.IOException;
import java.io.Serializable;

/** Names the code and the environment of workers. It travels with each task, so it is small. */
public interface ProjectSource extends Serializable {
    /** Runs on the node, before each call. Only the first call fetches the code and builds the environment. */
    Launch prepare() throws IOException, InterruptedException;
}
