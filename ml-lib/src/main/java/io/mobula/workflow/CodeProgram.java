package io.mobula.workflow;

import io.mobula.run.exec.Scope;
import io.mobula.run.log.Value;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes a durable function. */
record CodeProgram(Serializable function) implements WorkflowProgram {
    @Override
    public Fingerprint fingerprint() {
        return new Fingerprint(List.of()).with("code", true, function);
    }

    @Override
    @SuppressWarnings("unchecked") // the input was saved with the function's type
    public Value run(Scope scope, Value input) {
        var code = (Workflow.Durable<@Nullable Object, ?>) function;
        return scope.save(
                CodeScope.call(scope, () -> code.run(Steps.INSTANCE, scope.load(input))), "the result of the workflow");
    }

    @Override
    public Graph graph() {
        return new Graph(List.of());
    }
}
