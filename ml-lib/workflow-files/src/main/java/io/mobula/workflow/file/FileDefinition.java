package io.mobula.workflow.file;

import io.mobula.api.spi.AddedField;
import io.mobula.run.exec.KeepsDecimals;
import io.mobula.run.exec.LoadedDefinition;
import io.mobula.run.log.StoredInterval;
import io.mobula.workflow.Out;
import io.mobula.workflow.Wiring;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a workflow from a file. Runs and registrations store this record, so it grows only by added fields.
 * It holds the text of the files, and each decider reads them again.
 *
 * @param main the name of the workflow's own file among {@code files}
 * @param shared repeats the {@link VariableFiles}, or is null. It stays because the digests of steps may contain it
 */
record FileDefinition(
        String main,
        Map<String, byte[]> files,
        Class<?> owner,
        String exampleInput,
        @AddedField @Nullable Map<String, byte[]> shared)
        implements Workflow.Definition<Object, Object>, LoadedDefinition {

    FileDefinition(String main, Map<String, byte[]> files, Class<?> owner, String exampleInput) {
        this(main, files, owner, exampleInput, null);
    }

    static FileDefinition of(String main, FileSet read, Class<?> owner, String exampleInput) {
        Map<String, byte[]> variables = read.variables();
        return new FileDefinition(
                main,
                VariableFiles.addTo(read.contents(), variables),
                owner,
                exampleInput,
                variables.isEmpty() ? null : variables);
    }

    @Override
    public Map<String, byte[]> variables() {
        return VariableFiles.read(files);
    }

    @Override
    public LoadedDefinition asHashed() {
        return shared == null ? this : new FileDefinition(main, files, owner, exampleInput);
    }

    record ParsedFile(FileModel model) implements Parsed, Workflow.Definition<Object, Object>, KeepsDecimals {
        @Override
        public Out<Object> wire(Wiring w, Out<Object> input) {
            return model.wire(w, input);
        }

        @Override
        public ZoneId zone() {
            return model.zone().id();
        }

        @Override
        public List<StoredInterval> intervalsAt(Instant time) {
            return model.attachments().stream()
                    .flatMap(one -> one instanceof AttachedTrigger attached
                            ? attached.trigger().intervalAt(time).stream()
                            : Stream.empty())
                    .map(interval -> new StoredInterval(interval.start(), interval.end()))
                    .toList();
        }

        @Override
        public InputCheck inputCheck() {
            return model.inputInFileOrder();
        }

        @Override
        public void checkInput(@Nullable Object input) {
            InputCheck check = inputCheck();
            // A file without inputs takes a placeholder such as a text, but no named values, which it would ignore.
            if (!check.fields().isEmpty() || input instanceof Map) {
                var _ = check.apply(input);
            }
        }
    }

    @Override
    public Out<Object> wire(Wiring w, Out<Object> input) {
        return parse().wire(w, input);
    }

    @Override
    public ParsedFile parse() {
        var reader = new WorkflowReader(FileSet.stored(files, variables()), new ProgramLoader(owner.getClassLoader()));
        return new ParsedFile(reader.readMain(Path.of(main), Optional.empty()));
    }
}
