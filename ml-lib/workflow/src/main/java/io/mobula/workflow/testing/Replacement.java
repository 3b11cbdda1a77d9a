package io.mobula.workflow.testing;

import io.mobula.api.spi.BodyCode;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.Values;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The work that a test puts in place of a task's body. */
public interface Replacement {
    /** One attempt of the replaced task. */
    record Attempt(BodyCode method, StepBody body, Values values, AttemptId id) {
        public @Nullable Object runBody() throws Throwable {
            return body.run(values, id);
        }

        /** Runs other code in the context that the body would have. */
        public @Nullable Object runInstead(Callable<?> other) throws Throwable {
            return body.runInstead(other, id);
        }
    }

    @Nullable
    Object run(Attempt attempt) throws Throwable;

    /** The resources that the replaced task reserves. */
    default Demand demand(Demand planned) {
        return planned;
    }
}
