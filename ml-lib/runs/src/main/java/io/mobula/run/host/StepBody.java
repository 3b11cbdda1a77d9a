package io.mobula.run.host;

import io.mobula.run.core.AttemptId;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Values;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The code and the arguments of a step, in a form that needs no living process. */
public interface StepBody {
    /** Runs on the host, and throws the exceptions of the user's code unchanged. */
    @Nullable
    Object run(Values values, AttemptId attempt) throws Throwable;

    /**
     * Whether an artifact that this body has saved earlier is still in its store, or an image that it has used is still
     * the same. True for other artifacts that it has read. Runs in the decider.
     */
    default boolean isStored(ArtifactUse saved, Values values) {
        return saved.isRead();
    }

    /** Runs other code in the context that this body would have. */
    default @Nullable Object runInstead(Callable<?> other, AttemptId attempt) throws Throwable {
        return other.call();
    }
}
