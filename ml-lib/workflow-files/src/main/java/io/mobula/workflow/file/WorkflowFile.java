package io.mobula.workflow.file;

import io.mobula.api.spi.ThisProgram;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.catalog.CatalogFile;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Loads a workflow from a YAML file.
 *
 * {@snippet :
 * Workflow<Map<String, Object>, Object> report = WorkflowFile.load(Path.of("report.yaml"));
 * Object result = Workflows.on(mobula).start(report, Map.of("day", "2026-03-01")).result();
 * }
 */
public final class WorkflowFile {
    private WorkflowFile() {}

    /**
     * Reads the file, its scripts, its inner workflows and its shared variables. Later changes of them do not reach the result. Classes come
     * from the thread's context class loader; the keys {@code class-path}, {@code triggers} and {@code notify} are only for
     * the command {@code mobula workflow}. Warnings about the file go to the log.
     *
     * <p>Failure: {@link WorkflowFileException} with all mistakes, also if a file cannot be read, or if a manifest has
     * environments.
     */
    public static Workflow<Map<String, Object>, @Nullable Object> load(Path file) {
        return load(file, Optional.empty());
    }

    /** Like {@link #load(Path)}, with one of the environments of the file's manifests and catalog. */
    public static Workflow<Map<String, Object>, @Nullable Object> load(Path file, String environment) {
        return load(file, Optional.of(environment));
    }

    @SuppressWarnings("unchecked") // the workflow checks its input itself
    private static Workflow<Map<String, Object>, @Nullable Object> load(Path file, Optional<String> environment) {
        ClassLoader loader = ThisProgram.loader(WorkflowFile.class);
        LoadedFile loaded = read(file, new ProgramLoader(loader), environment);
        loaded.warnings().forEach(LoggerFactory.getLogger(WorkflowFile.class)::warn);
        Workflow<?, ?> workflow = loaded.workflow();
        return (Workflow<Map<String, Object>, @Nullable Object>) workflow;
    }

    /** Throws {@link WorkflowFileException} with all mistakes. */
    @SuppressWarnings("unchecked") // the class is used only to convert JSON
    static LoadedFile read(Path path, ProgramLoader classes, Optional<String> environment) {
        FileSet files = FileSet.beside(path);
        Path main = Objects.requireNonNullElse(path.getFileName(), path);
        var reader = new WorkflowReader(files, classes);
        FileModel model = reader.readMain(main, environment);
        boolean hasInput = !model.input().fields().isEmpty();
        var definition = FileDefinition.of(
                main.toString(),
                files,
                classes.owner(),
                hasInput ? model.input().example() : "null");
        Class<?> input = hasInput ? Object.class : Void.class;
        Workflow<Object, Object> workflow =
                model.describe(Workflow.define(model.name(), (Class<Object>) input, definition));
        Optional<CatalogFile.Contents> catalog = reader.readCatalog(main, environment);
        return new LoadedFile(
                path,
                catalog.map(CatalogFile.Contents::catalog)
                        .map(workflow::catalog)
                        .orElse(workflow),
                model.input(),
                json -> {
                    var _ = model.input().apply(json);
                },
                model.zone(),
                model.attachments(),
                reader.problems().warnings(),
                reader.problems().ifSecretIsMissing(),
                reader.problems().pools(),
                reader.problems().references(),
                files.parts(),
                files.neededFolder(),
                new LoadedFile.Environments(
                        environment,
                        catalog.map(CatalogFile.Contents::environments).orElse(List.of())));
    }
}
