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
    private final String effectId;

    StepContext(AttemptId attempt, String effectId) {
        this.attempt = attempt;
        this.effectId = effectId;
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
        return keyOf(effectId);
    }

    private String keyOf(String effect) {
        return UUID.nameUUIDFromBytes((effect + " " + run() + " " + path()).getBytes(UTF_8))
                .toString();
    }

    /** A text that the steps of one run share until the run is retried. Outside a step it is new each time. */
    static String occasion() {
        return find().map(step -> step.effectId + " " + step.run() + " " + step.attempt.generation())
                .orElseGet(() -> Long.toString(System.nanoTime()));
    }

    <T extends @Nullable Object> T call(ScopedValue.CallableOp<T, Throwable> body) throws Throwable {
        // The id of the effect has the origin of the run, and then the number of the step's earlier successes.
        CurrentRun run = new CurrentRun() {
            @Override
            public String runKey() {
                return effectId.substring(0, effectId.lastIndexOf(' ') + 1) + run();
            }

            @Override
            public boolean repeatsStep() {
                return effectId.matches(".* [1-9]\\d*");
            }

            @Override
            public Optional<String> earlierStepKey() {
                if (!repeatsStep()) return Optional.empty();
                int start = effectId.lastIndexOf(' ') + 1;
                int successes = Integer.parseInt(effectId.substring(start));
                return Optional.of(keyOf(effectId.substring(0, start) + (successes - 1)));
            }
        };
        return ScopedValue.where(CURRENT, this).where(CurrentRun.VALUE, run).call(body);
    }
}
