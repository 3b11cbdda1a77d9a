package io.mobula.workflow.file;

import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the schedule that the Python client sends beside a function. Its file has {@code triggers} as in a workflow file.
 * Their {@code input} stands beside them as JSON text, so that no part of it is taken for an expression.
 */
final class UploadedSchedule {
    /** No Python project includes a folder of this name. */
    private static final String FILE = ".mobula/schedule.yaml";

    private UploadedSchedule() {}

    /** Throws {@link WorkflowFileException}, or {@link IllegalArgumentException} if the input does not fit. */
    static LoadedFile addTo(LoadedFile function) {
        Path file = function.path().resolveSibling(FILE);
        if (!Files.exists(file)) return function;
        YamlNode root = parse(file);
        String input = root.get("input").text();
        var _ = function.givenInput().apply(Data.parse(input, "The input", _ -> {}));
        var problems = new Problems(true);
        var values = new ValueReader(problems, VisibleNames.root(FileZone.NONE, Set.of()), false);
        List<Attachment> triggers = new TriggerReader(values, function.name(), new InputCheck(List.of()))
                .read(root).stream()
                        .<Attachment>map(one -> new AttachedTrigger(one.trigger(), one.workflow(), Optional.of(input)))
                        .toList();
        if (problems.count() > 0) throw WorkflowFileException.of(problems);
        return new LoadedFile(
                function.path(),
                function.workflow(),
                function.input(),
                function.givenInput(),
                function.zone(),
                triggers,
                problems.warnings(),
                function.ifSecretIsMissing(),
                function.pools(),
                problems.references(),
                function.parts(),
                function.neededFolder(),
                function.environments());
    }

    private static YamlNode parse(Path file) {
        try {
            return YamlParser.parse(FILE, Files.readAllBytes(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
