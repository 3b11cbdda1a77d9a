package io.mobula.python;

import io.mobula.api.Task;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.step.NotebookRun;
import io.mobula.workflow.Command;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of a step that runs a Jupyter notebook with papermill, made by {@link PythonProject#notebook}. The run keeps
 * the executed copy as an artifact, also after a failure. The result has the text that the cells print. Immutable.
 *
 * {@snippet :
 * w.task("report", code.notebook("report.ipynb").parameter("day", "2026-03-01"));
 * }
 *
 * <p>Failure: {@link PythonException} with the number of the cell and its error.
 *
 * @param source for Mobula's own modules
 * @param path the notebook's file within the project
 * @param secrets the name of the secret for each variable
 */
public record Notebook(
        ProjectSource source,
        String path,
        Map<String, @Nullable Object> parameters,
        Map<String, String> environment,
        Map<String, String> secrets,
        List<String> outputs)
        implements Task<Command.Result> {
    public Notebook {
        path = Path.of(path).normalize().toString();
        if (Path.of(path).isAbsolute() || Path.of(path).startsWith("..") || !path.endsWith(".ipynb"))
            throw new IllegalArgumentException(
                    "'" + path + "' is not a notebook within the project: give a relative path that ends with .ipynb");
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        secrets = Collections.unmodifiableMap(new TreeMap<>(secrets));
        outputs = List.copyOf(outputs);
        for (String name : outputs) {
            var _ = Command.of("python").output(name); // refuses a path that leaves the folder
        }
    }

    /** Replaces a default of the cell with the tag {@code parameters}. The value travels as JSON. */
    public Notebook parameter(String name, @Nullable Object value) {
        var all = new TreeMap<String, @Nullable Object>(parameters);
        all.put(name, value);
        return new Notebook(source, path, all, environment, secrets, outputs);
    }

    /** Sets an environment variable of the kernel. */
    public Notebook environment(String name, String value) {
        var all = new TreeMap<>(environment);
        all.put(name, value);
        return new Notebook(source, path, parameters, all, secrets, outputs);
    }

    /** Sets an environment variable of the kernel to a stored secret. */
    public Notebook secret(String variable, String secret) {
        var all = new TreeMap<>(secrets);
        all.put(variable, secret);
        return new Notebook(source, path, parameters, environment, all, outputs);
    }

    /** Makes a file that the notebook writes part of the result. */
    public Notebook output(String name) {
        List<String> all = Stream.concat(outputs.stream(), Stream.of(name)).toList();
        return new Notebook(source, path, parameters, environment, secrets, all);
    }

    @Override
    public Command.Result call() throws Exception {
        return NotebookRun.call(this);
    }

    /** Leaves out the parameters and the variables, which may contain secrets. */
    @Override
    public String toString() {
        return "notebook " + path;
    }
}
