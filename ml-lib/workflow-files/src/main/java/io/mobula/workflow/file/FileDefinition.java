package io.mobula.workflow.file;

import io.mobula.run.exec.JsonCheck;
import io.mobula.run.exec.LoadedDefinition;
import io.mobula.workflow.Out;
import io.mobula.workflow.Wiring;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a workflow from a file. Runs and registrations store this record, so its name and components stay.
 * It holds the text of the files, and each decider reads them again.
 *
 * @param main the name of the workflow's own file among {@code files}
 */
record FileDefinition(String main, Map<String, byte[]> files, Class<?> owner, String exampleInput)
        implements Workflow.Definition<Object, Object>, LoadedDefinition {
    private record Signature(ZoneId zone, InputCheck input) {
        Signature(FileModel model) {
            this(model.zone().id(), model.inputInFileOrder());
        }
    }

    /** Spares a registration and a start from reading the files again. A stored record cannot get a field for it. */
    private static final Map<FileDefinition, Signature> SIGNATURES = Collections.synchronizedMap(new WeakHashMap<>());

    @Override
    public Out<Object> wire(Wiring w, Out<Object> input) {
        return model().wire(w, input);
    }

    @Override
    public ZoneId zone() {
        return signature().zone();
    }

    @Override
    public JsonCheck inputCheck() {
        return signature().input();
    }

    @Override
    public void checkInput(@Nullable Object input) {
        InputCheck check = signature().input();
        // The run of a file without inputs does not look at its input.
        if (!check.fields().isEmpty()) {
            var _ = check.apply(input);
        }
    }

    private FileModel model() {
        var reader = new WorkflowReader(FileSet.stored(files), new ProgramLoader(owner.getClassLoader()));
        FileModel model = reader.readMain(Path.of(main));
        SIGNATURES.put(this, new Signature(model));
        return model;
    }

    private Signature signature() {
        return Objects.requireNonNullElseGet(SIGNATURES.get(this), () -> new Signature(model()));
    }
}
