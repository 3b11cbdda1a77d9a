package io.mobula.python;

import io.mobula.python.project.ProjectSource;
import java.io.Serializable;

/** A folder of Python code with its environment. Immutable. */
public final class PythonProject implements Serializable {
    private static final long serialVersionUID = 1L;

    private final ProjectSource source;

    PythonProject(ProjectSource source) {
        this.source = source;
    }

    /** For Mobula's own modules. */
    public ProjectSource source() {
        return source;
    }
}
