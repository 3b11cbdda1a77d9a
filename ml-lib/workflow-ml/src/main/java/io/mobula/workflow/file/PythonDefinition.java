package io.mobula.workflow.file;

import io.mobula.python.Python;
import io.mobula.python.PythonException;
import io.mobula.python.flow.PythonFlow;
import io.mobula.python.project.PackedProject;
import io.mobula.run.exec.JsonCheck;
import io.mobula.run.exec.LoadedDefinition;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.body.PythonArguments;
import io.mobula.workflow.file.body.PythonInputCheck;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.yaml.Place;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A Python function that takes an input in JSON: a registered one, or one that the command {@code mobula workflow} takes
 * in place of a file, as {@code FOLDER/flows.py:name}.
 * Runs and registrations store this record, so its name and components stay.
 *
 * @param input the function's parameters; none if it is a step of a file
 */
record PythonDefinition(PythonFlow flow, InputCheck input)
        implements Workflow.Durable<Object, @Nullable Object>, LoadedDefinition, LoadedDefinition.Parsed {
    static final Signal<Object> SIGNALS = PythonFlow.SIGNALS;

    /** Imports the function. Throws {@link WorkflowFileException} if that fails. */
    static LoadedFile read(Path path) {
        String target = String.valueOf(path.getFileName()).replace(".py:", ":");
        PackedProject project = Python.project(path.resolveSibling("")).source().packed();
        var flow = new PythonFlow(project, target);
        PythonFlow.Description description = describe(flow);
        if (description.mistake().isPresent())
            throw refusal(description.mistake().get());
        PythonDefinition definition = of(flow, description.inputs());
        return new LoadedFile(
                path,
                definition.workflow(),
                definition.input,
                definition::checkInput,
                FileZone.NONE,
                List.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                List.of(),
                project.neededFolder(),
                LoadedFile.Environments.NONE);
    }

    static PythonDefinition of(PythonFlow flow, List<PythonFlow.Input> parameters) {
        List<InputField> fields = parameters.stream()
                .map(one -> new InputField(
                        one.name(),
                        ValueType.valueOf(one.type()),
                        ValueType.ANY,
                        List.of(),
                        one.required(),
                        one.fallback().orElse(null)))
                .toList();
        return new PythonDefinition(flow, new InputCheck(fields));
    }

    @SuppressWarnings("unchecked") // the result may be null, as for a file
    Workflow<Object, Object> workflow() {
        Workflow<?, ?> workflow = Workflow.<Object, @Nullable Object>durable(flow.name(), Object.class, this);
        return (Workflow<Object, Object>) workflow;
    }

    private static WorkflowFileException refusal(PythonFlow.ImportMistake at) {
        return new WorkflowFileException(
                new Place(at.file(), at.line(), at.column()) + ": " + at.message(),
                List.of(new WorkflowFileException.Problem(at.file(), at.line(), at.column(), at.message())),
                null);
    }

    private static PythonFlow.Description describe(PythonFlow flow) {
        try {
            return flow.describe();
        } catch (PythonException wrong) {
            throw new WorkflowFileException(String.valueOf(wrong.getMessage()), List.of(), wrong);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The import of " + flow.target() + " was interrupted", stopped);
        }
    }

    @Override
    public @Nullable Object run(Steps w, @Nullable Object given) throws Exception {
        return flow.run(w, PythonArguments.plain(given));
    }

    @Override
    public Class<?> owner() {
        return PythonDefinition.class;
    }

    @Override
    public String main() {
        return flow.target();
    }

    @Override
    public String exampleInput() {
        return input.example();
    }

    @Override
    public Parsed parse() {
        return this;
    }

    @Override
    public JsonCheck inputCheck() {
        return new PythonInputCheck(input);
    }

    @Override
    public void checkInput(@Nullable Object given) {
        new PythonInputCheck(input).checkValue(given);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }
}
