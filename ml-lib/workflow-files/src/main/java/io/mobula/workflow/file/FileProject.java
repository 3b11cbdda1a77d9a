package io.mobula.workflow.file;

import io.mobula.python.PythonException;
import io.mobula.python.PythonProject;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectKey;
import io.mobula.python.project.Targets;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The Python project of one workflow file. It is packed when the first step needs it, and stored with the file. */
final class FileProject {
    private final FileSet files;
    private final Path path;
    private final Optional<YamlNode> key;
    private @Nullable PythonProject project;
    private @Nullable Mistake failure;
    private @Nullable Map<String, byte[]> contents;

    FileProject(FileSet files, Path path, Optional<YamlNode> key) {
        this.files = files;
        this.path = path;
        this.key = key;
    }

    /** Throws the same {@link Mistake} for each step, so that it is shown once. */
    PythonProject get(YamlNode step) {
        if (failure != null) throw failure;
        try {
            if (project == null) project = new PythonProject(key.orElse(step).checked(this::load));
            return project;
        } catch (PythonException refused) {
            failure = key.orElse(step)
                    .mistake(String.valueOf(refused.getMessage()))
                    .because(refused);
        } catch (Mistake mistake) {
            failure = mistake;
        }
        throw failure;
    }

    private PackedProject load() {
        String name = "\0python " + path; // no file has this name
        if (!files.isOnDisk())
            return PackedProject.fromBytes(
                    Objects.requireNonNull(files.contents().get(name)));
        // An edit of the workflow must not change the hash of the code.
        Path file = files.onDisk(path).toAbsolutePath().normalize();
        PackedProject packed = ProjectKey.read(key).load(file.resolveSibling(""), Set.of(file));
        files.contents().put(name, packed.toBytes());
        return packed;
    }

    /** Call it after all steps. */
    void checkUsed(Problems problems) {
        if (key.isEmpty() || project != null || failure != null || problems.count() > 0) return;
        problems.check(() -> ProjectKey.read(key));
        problems.warn(key.get().mistake("no step of this file runs Python, so this key has no effect"));
    }

    /** Checks a text {@code module:name} as far as that is possible without running the code. */
    String target(YamlNode node) {
        return Targets.checked(node, () -> contents(node));
    }

    /** The files of the project. Empty for a stored workflow, which was checked when it was read from disk. */
    Map<String, byte[]> contents(YamlNode step) {
        if (contents == null) contents = files.isOnDisk() ? get(step).source().files() : Map.of();
        return contents;
    }
}
