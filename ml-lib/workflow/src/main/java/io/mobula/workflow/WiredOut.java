package io.mobula.workflow;

import io.mobula.api.Fn;
import io.mobula.api.Outcome;
import io.mobula.workflow.internal.OutText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An {@link Out} as the definition sees it: only the name of a node. Hosts replace it by a {@link BoundOut}. */
record WiredOut<T extends @Nullable Object>(String workflow, String node) implements Out<T> {
    /** Whether the decider computes the value, and no step. */
    boolean isDerived() {
        return node.contains(GraphBuilder.DERIVED);
    }

    @Override
    public T get() {
        return outcome().orElseThrow();
    }

    @Override
    public Outcome<T> outcome() {
        throw new IllegalStateException(
                "The result of '%s' in workflow %s cannot be read here. Read it inside the body of a step that captures it as a local variable, or derive a part with map(…)"
                        .formatted(node, workflow));
    }

    @Override
    public <R extends @Nullable Object> Out<R> map(Fn<? super T, ? extends R> part) {
        return GraphBuilder.current()
                .derive(
                        part,
                        List.of(this),
                        call -> call.scope().save(call.apply(part, call.value(this)), "a part of " + node));
    }

    @Override
    public String toString() {
        return OutText.TEXT;
    }
}
