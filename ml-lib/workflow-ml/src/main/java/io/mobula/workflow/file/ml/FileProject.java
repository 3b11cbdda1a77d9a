package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;

import io.mobula.python.PythonException;
import io.mobula.python.PythonProject;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectKey;
import io.mobula.python.project.Targets;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.spi.FileExtension;
import io.mobula.workflow.file.spi.SourceFile;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The Python project of one workflow file. It is packed when the first step needs it, and stored with the file. */
public final class FileProject implements FileExtension.Section {
    public static final StepSetting SETTING = StepSetting.group(
            "python",
            "The code and the environment of the steps that run Python.",
            StepSetting.of("project", TEXT, "A folder or a script. Default: the folder of this file.")
                    .optional(),
            StepSetting.of("interpreter", TEXT, "A Python that each node has. Default: uv builds an environment.")
                    .optional(),
            StepSetting.of("preload", TEXTS, "Modules that are imported once for all workers of a node.")
                    .optional());

    private static final String STORED_NAME = "python";

    private final SourceFile file;
    private final Optional<YamlNode> key;
    private @Nullable PythonProject project;
    private @Nullable Mistake failure;
    private @Nullable Map<String, byte[]> contents;

    public FileProject(SourceFile file, Optional<YamlNode> key) {
        this.file = file;
        this.key = key;
    }

    public static FileProject of(StepSource step) {
        return step.file().section(FileProject.class);
    }

    /** Takes a project that is packed already, in place of the file's own. */
    public void use(PythonProject packed) {
        project = packed;
    }

    /** Throws the same {@link Mistake} for each step, so that it is shown once. */
    public PythonProject get(YamlNode step) {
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
        if (file.location().isEmpty()) return PackedProject.fromBytes(file.stored(STORED_NAME));
        // An edit of the workflow must not change the hash of the code.
        Path workflow = file.location().get();
        PackedProject packed = ProjectKey.read(key).load(workflow.resolveSibling(""), Set.of(workflow));
        file.store(STORED_NAME, packed.toBytes());
        packed.neededFolder().ifPresent(file::need);
        return packed;
    }

    @Override
    public void finish(Problems problems) {
        if (key.isEmpty() || project != null || failure != null || problems.count() > 0) return;
        problems.check(() -> ProjectKey.read(key));
        problems.warn(key.get().mistake("no step of this file runs Python, so this key has no effect"));
    }

    /** Checks a text {@code module:name} as far as that is possible without running the code. */
    public String target(YamlNode node) {
        return Targets.checked(node, () -> contents(node));
    }

    /** The files of the project. Empty for a stored workflow, which was checked when it was read from disk. */
    Map<String, byte[]> contents(YamlNode step) {
        if (contents == null)
            contents = file.location().isPresent() ? get(step).source().files() : Map.of();
        return contents;
    }
}
