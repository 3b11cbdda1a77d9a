package io.mobula.python.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Says how to start Python on this node. The workers of equal launches are forks of one parent process.
 *
 * @param folder the node's copy of the project, in which parents start. Each worker moves to another copy
 * @param preload the modules that the parent imports before it forks
 */
public record Launch(
        Path interpreter, Path folder, List<String> preload, Map<String, String> variables, ProgramSettings program) {
    public static final String MODULE_PATH = "PYTHONPATH";
}
