package io.mobula.workflow;

import io.mobula.run.exec.RunProgram;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.Values;
import java.util.Objects;
import java.util.function.Supplier;

/** Loads stored workflows for a decider. The control log stores the name of this constant. */
enum WorkflowLoader implements RunProgram.Loader {
    INSTANCE;

    @Override
    public RunProgram load(RunCommand.Define definition, Values values) {
        Supplier<Workflow<?, ?>> stored =
                () -> (Workflow<?, ?>) Objects.requireNonNull(values.load(definition.definition()));
        Workflow<?, ?> workflow = stored.get();
        // Plain code may change what it has captured, so each run gets its own copy.
        if (!(workflow.function() instanceof Workflow.Definition))
            return (scope, input) -> stored.get().program().run(scope, input);
        if (!workflow.graph().equals(Graph.load(definition.outline(), values)))
            throw new IllegalStateException(
                    "The definition of " + workflow
                            + " has wired other steps than when the run was started. It must not depend on files, settings, changing statics or the order of a set: read those before Workflow.define, and let the definition capture them");
        return workflow.program();
    }
}
