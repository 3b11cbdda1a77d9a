package io.mobula.workflow.file.loaded;

import io.mobula.workflow.Pool;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.yaml.Mistake;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file without mistakes, and its workflow.
 *
 * @param checkInput throws {@link IllegalArgumentException} unless a run can take this JSON value
 * @param parts its scripts and inner workflows
 * @param neededFolder has files that its steps read, and that are too large to be stored with it
 */
public record LoadedFile(
        Path path,
        Workflow<Object, Object> workflow,
        InputCheck input,
        Consumer<@Nullable Object> checkInput,
        FileZone zone,
        List<Attachment> attachments,
        List<String> warnings,
        Map<String, Mistake> ifSecretIsMissing,
        Set<Pool> pools,
        Set<Reference> references,
        List<Path> parts,
        Optional<Path> neededFolder,
        Environments environments) {
    /** The environment that the file was read with, and those that its catalog offers. */
    public record Environments(Optional<String> chosen, List<String> ofCatalog) {
        public static final Environments NONE = new Environments(Optional.empty(), List.of());
    }

    public String name() {
        return workflow.name();
    }
}
