package io.mobula.workflow.file;

import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import java.util.Map;
import java.util.Optional;

/**
 * A checked step or group of steps: the shape of its result, and the function that wires it.
 *
 * @param otherWorkflow the workflow whose run the step waits for, if the file has its name as a fixed text
 * @param target the file that the step writes, see {@link ItemTargets}
 * @param when the condition of the step
 * @param members the steps of a block that the items of a map may run at the same time
 */
record Step(
        Shape shape,
        Outs.Part wiring,
        Optional<String> otherWorkflow,
        Optional<ItemTargets.Write> target,
        Optional<Expression> when,
        Map<String, Step> members) {
    /** Stands for a step with a mistake. A file with mistakes is never wired. */
    static final Step BROKEN = new Step(Shape.ANY, _ -> {
        throw new IllegalStateException("A step with a mistake cannot be wired");
    });

    Step(Shape shape, Outs.Part wiring) {
        this(shape, wiring, Optional.empty(), Optional.empty(), Optional.empty(), Map.of());
    }

    Step waitingFor(Optional<String> workflow) {
        return new Step(shape, wiring, workflow, target, when, members);
    }

    Step writing(Optional<ItemTargets.Write> file) {
        return new Step(shape, wiring, otherWorkflow, file, when, members);
    }

    Step onlyIf(Optional<Expression> condition) {
        return new Step(shape, wiring, otherWorkflow, target, condition, members);
    }

    Step containing(Map<String, Step> steps) {
        return new Step(shape, wiring, otherWorkflow, target, when, steps);
    }
}
