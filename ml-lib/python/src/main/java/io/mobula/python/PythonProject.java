package io.mobula.python;

import io.mobula.python.project.ProjectSource;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/**
 * A folder of Python code with its environment, made by {@link Python#project}. Bodies may capture it: each node fetches
 * the files once, and runs and deployments save them. Immutable.
 *
 * @param source for Mobula's own modules
 */
public record PythonProject(ProjectSource source) implements Serializable {
    /** This project with modules that a node imports once for all its workers. They must not start CUDA or threads. */
    public PythonProject preload(String... modules) {
        return new PythonProject(source.withPreload(List.of(modules)));
    }

    /** The exact packages that the nodes install, as a {@code pylock.toml}. Empty if they use their own interpreter. */
    public Optional<String> lock() {
        return source.lock();
    }
}
