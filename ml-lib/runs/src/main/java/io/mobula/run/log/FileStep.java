package io.mobula.run.log;

import io.mobula.run.record.Field;
import java.util.Optional;

/**
 * A step as its workflow file describes it. Only views use it, so it is part of no digest.
 *
 * @param kind the key that says what the step does, such as {@code sql} or {@code wait-for}
 * @param workflow for a step that polls, the other workflow, unless an expression names it
 */
public record FileStep(@Field(1) String kind, @Field(2) Optional<String> workflow) {
    /** Whether the step is a loop whose rounds only check the state of another run. */
    public boolean polls() {
        return kind.equals("wait-for") || kind.equals("start");
    }
}
