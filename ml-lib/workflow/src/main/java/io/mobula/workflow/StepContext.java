package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.core.AttemptId;
import io.mobula.run.host.CurrentRun;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Information about the running step, for use inside its body. */
public final class StepContext {
    private static final ScopedValue<StepContext> CURRENT = ScopedValue.newInstance();

    private final AttemptId attempt;
    /** Tells the run from others with its id. */
    private final String origin;
    /** How often this step has succeeded before. */
    private final int successes;

    /** @param effectId the origin, a space and the number of successes, as {@link SavedBody} stores them */
    StepContext(AttemptId attempt, String effectId) {
        int space = effectId.lastIndexOf(' ');
        this.attempt = attempt;
        this.origin = effectId.substring(0, space);
        this.successes = Integer.parseInt(effectId.substring(space + 1));
    }

    /** The context of the step that runs on this thread. Throws {@link IllegalStateException} if none does. */
    public static StepContext current() {
        return find().orElseThrow(() -> new IllegalStateException("No step of a workflow runs on this thread"));
    }

    /** The context of the step that runs on this thread, if one does. */
    public static Optional<StepContext> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** The id of the run, for example {@code nightly-17}. */
    public String run() {
        return attempt.run();
    }

    /** The path of the step, for example {@code fit[2]/train}. */
    public String path() {
        return attempt.path();
    }

    /** 1 for the first attempt. */
    public int attempt() {
        return attempt.number();
    }

    /**
     * A UUID that is the same for all attempts of this step, also after a retry of the run. A service that gets it with
     * a request can recognise the request when it is repeated. The key changes only when a step that has succeeded is
     * meant to have its effect again: after its undo, or after {@link Run#retryFrom}.
     */
    public String idempotencyKey() {
        return keyAfter(successes);
    }

    private String keyAfter(int earlierSuccesses) {
        return UUID.nameUUIDFromBytes((origin + " " + earlierSuccesses + " " + run() + " " + path()).getBytes(UTF_8))
                .toString();
    }

    /** A text that the steps of one run share until the run is retried. Outside a step it is new each time. */
    static String occasion() {
        return find().map(
                        step -> step.origin + " " + step.successes + " " + step.run() + " " + step.attempt.generation())
                .orElseGet(() -> Long.toString(System.nanoTime()));
    }

    <T extends @Nullable Object> T call(ScopedValue.CallableOp<T, Throwable> body) throws Throwable {
        CurrentRun run = new CurrentRun() {
            @Override
            public String runKey() {
                return origin + " " + run();
            }

            @Override
            public boolean repeatsStep() {
                return successes > 0;
            }

            @Override
            public Optional<String> earlierStepKey() {
                return repeatsStep() ? Optional.of(keyAfter(successes - 1)) : Optional.empty();
            }
        };
        return ScopedValue.where(CURRENT, this).where(CurrentRun.VALUE, run).call(body);
    }
}
