package io.mobula.python.worker;

import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import java.nio.file.Path;

/** The project in {@code src/test/resources/worker}. */
final class WorkerProject {
    static final Path FOLDER = Path.of("src/test/resources/worker");
    static final PythonProject CODE = Python.project(FOLDER, "python3").preload("numpy.random");

    private WorkerProject() {}
}
