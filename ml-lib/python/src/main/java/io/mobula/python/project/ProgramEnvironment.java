package io.mobula.python.project;

import java.util.HashMap;
import java.util.Map;

/**
 * The files that a Python program adds to its project. Some let workers load the code that it has pickled: its version of
 * Python, and its cloudpickle. {@code mobula._snapshot.environment} makes those.
 */
public record ProgramEnvironment(Map<String, byte[]> files) {
    /** Only uv reads it. */
    static final String VERSION_FILE = ".python-version";

    static final String CLOUDPICKLE_FILE = ".mobula-cloudpickle.zip";

    static final ProgramEnvironment NONE = new ProgramEnvironment(Map.of());

    Map<String, byte[]> filesWithoutRequirements() {
        var needed = new HashMap<>(files);
        needed.remove(VERSION_FILE);
        return needed;
    }
}
