package io.mobula.python.project;

import io.mobula.python.PythonException;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.log.HashInput;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Says which Python runs a project.
 *
 * @param python with a lock, the version that uv must find. Otherwise the name or the path of the node's interpreter
 * @param lock the hash of all that decides the packages. The project's archive has the lock itself
 */
public record Environment(String python, Optional<String> lock) implements Serializable {
    /** The name of the lock in the archive. */
    static final String LOCK = "pylock.mobula.toml";

    private static final String PROJECT_URL = "${PROJECT_URL}";

    /** Takes the place of the project out of a lock. Local packages are copied, since that place does not last. */
    static String portable(String lock, Path project) {
        return lock.replace(url(project), PROJECT_URL).replace("editable = true", "editable = false");
    }

    private static String url(Path project) {
        return project.toUri().toString().replaceFirst("/$", "");
    }

    /** @param code counts only if the lock installs a folder, whose contents have no hash in it */
    static Environment of(Requirements.Lock lock, String code) {
        String local = lock.text().contains("\ndirectory = {") ? code : "";
        return new Environment(
                lock.python(),
                Optional.of(new HashInput().text(lock.text()).text(local).sha256()));
    }

    /** Returns the interpreter, and builds the environment if this machine lacks it. */
    Path prepare(PackedProject project, NodeCache cache) throws IOException, InterruptedException {
        Map<String, String> variables = cache.variables();
        if (lock.isEmpty())
            return Uv.onPath(python, variables)
                    .orElseThrow(() -> new PythonException(
                            PythonException.Code.PYTHON_ENVIRONMENT_FAILED,
                            "This node has no Python interpreter '" + python
                                    + "'. Install it on every node, or name another interpreter",
                            null));
        String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        String key =
                new HashInput().text(lock.get()).text(python).text(platform).sha256();
        return cache.get("environment", key, "bin/python", folder -> {
            cache.progress()
                    .accept("Building the environment for Python " + python + " with uv in " + folder
                            + ". It downloads the packages that its cache lacks");
            build(folder, project, cache);
        });
    }

    private void build(Path folder, PackedProject project, NodeCache cache) throws IOException, InterruptedException {
        var uv = new Uv(cache.variables(), "Could not build the Python environment on this node", cache.progress());
        try (var scratch = ProcessGroup.open()) {
            Path copy = scratch.folder().resolve("project");
            project.copyTo(copy, cache);
            Path file = copy.resolve(LOCK);
            Files.writeString(file, Files.readString(file).replace(PROJECT_URL, url(copy)));
            var _ = uv.run(copy, "venv", "--no-project", "--python", python, folder.toString());
            var _ = uv.run(copy, "pip", "sync", "--python", folder.toString(), LOCK);
        }
    }
}
