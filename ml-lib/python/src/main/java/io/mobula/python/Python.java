package io.mobula.python;

import io.mobula.python.project.LocalFolder;
import java.nio.file.Path;

/** The entry to Python code. */
public final class Python {
    private Python() {}

    /** The Python code in a folder. */
    public static PythonProject project(Path folder) {
        return new PythonProject(new LocalFolder(folder.toAbsolutePath().toString()));
    }
}
