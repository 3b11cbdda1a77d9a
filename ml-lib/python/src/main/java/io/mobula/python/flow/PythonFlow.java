package io.mobula.python.flow;

import io.mobula.api.spi.BodyCode;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.exec.JsonChecks;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The code of a workflow that is a Python function. Runs store this record, so its name and components stay.
 *
 * @param target {@code module:name}
 */
public record PythonFlow(ProjectSource source, String target) implements Workflow.Durable<Object, @Nullable Object> {
    /** The engine takes the signals of plain code from the constants of its class. */
    public static final Signal<Object> SIGNALS = Signal.of(JsonChecks.ANY_SIGNAL, Object.class);

    /** @param mistake present if the module cannot be imported */
    public record Description(List<Input> inputs, Optional<ImportMistake> mistake) {}

    /** The innermost place in the project at which an import has failed. */
    public record ImportMistake(String file, int line, int column, String message) {}

    /**
     * A parameter of the function.
     *
     * @param type the name of a type of the inputs of workflow files, in capitals
     */
    public record Input(String name, String type, boolean required, Optional<Object> fallback) {}

    /** The name of the function, which is also that of the workflow. */
    public String name() {
        return target.substring(target.indexOf(':') + 1);
    }

    /** Imports the function in a new worker. */
    public Description describe() throws InterruptedException {
        try (var worker = PythonWorker.startForWorkflow(source)) {
            return worker.call(Description.class, "mobula._worker.flow:describe", target);
        }
    }

    @Override
    public @Nullable Object run(Steps w, @Nullable Object input) throws Exception {
        return new FlowRun(this, w).execute(input);
    }

    /** Whether the body of a step calls one Python function, as those of {@code w.task} and {@code w.map} do. */
    public static boolean callsFunction(BodyCode body) {
        return body.ownerName().equals(FlowTask.class.getName());
    }
}
