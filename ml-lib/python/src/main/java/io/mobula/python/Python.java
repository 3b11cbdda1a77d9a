package io.mobula.python;

import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectKey;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** The entry to Python code. */
public final class Python {
    private Python() {}

    /**
     * The Python code in a folder, or one script, as it is now. If it has a {@code pyproject.toml}, a
     * {@code requirements.txt} or a script's header, uv resolves those packages at once, and each node builds the same
     * environment. Otherwise the code runs with the {@code python3} of each node.
     *
     * <p>Cost: reads all files that Git would not ignore, and may ask a package index. Call it once, and capture the result.
     *
     * <p>Failure: {@link PythonException} with {@code PYTHON_PROJECT_INVALID} or {@code PYTHON_ENVIRONMENT_FAILED}.
     */
    public static PythonProject project(Path folderOrScript) {
        return new PythonProject(PackedProject.of(folderOrScript, Optional.empty(), Set.of()));
    }

    /**
     * Like {@link #project(Path)}, with an interpreter that each node has, such as that of a conda environment. It needs
     * no uv, and installs nothing.
     *
     * @param interpreter a path, or a name on the {@code PATH} of the nodes
     */
    public static PythonProject project(Path folderOrScript, String interpreter) {
        String located = ProjectKey.locate(interpreter, Path.of(""));
        return new PythonProject(PackedProject.of(folderOrScript, Optional.of(located), Set.of()));
    }
}
