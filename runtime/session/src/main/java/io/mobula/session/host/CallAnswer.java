package io.mobula.session.host;

import io.mobula.api.error.JobException;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyRun;
import io.mobula.session.JobRuntime;
import io.mobula.session.Payloads;
import io.mobula.session.RunningTask;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Converts the result of one actor call to its outcome and sends it to the core. */
record CallAnswer(ActorInstance life, HostedTask call, JobRuntime runtime, RunningTask running, long begunNanos) {
    Outcome of(@Nullable Object value) {
        Payloads payloads = runtime.payloads();
        try {
            return payloads.answer(call, ReturnValues.ofCall(value, payloads.name(call)));
        } catch (Throwable unshippable) {
            return failed(unshippable);
        }
    }

    Outcome failed(Throwable thrown) {
        return Invoker.failed(runtime, call, life.node(), thrown);
    }

    /** Whether the call has ended the actor's life. No snapshot may record such a call as done. */
    static boolean isLoss(Outcome outcome) {
        return outcome instanceof Outcome.Failed(Failure.MayHaveRun _);
    }

    /** Passes the outcome to the core, after the call's sends to keys. */
    void give(Outcome outcome) {
        Runnable giving = () -> runtime.process().ranOn(call, outcome, begunNanos);
        if (running.hasOpenSends() && !isLoss(outcome)) {
            runtime.process().core().host().accept(new HostEvent.StageReturned(call));
            running.afterSends(giving);
        } else giving.run();
    }

    /** Returns null if the outcome must wait for sends, and then gives it later. */
    @Nullable
    Outcome unlessSendsAreOpen(@Nullable Outcome outcome) {
        if (outcome == null || !running.hasOpenSends()) return outcome;
        give(outcome);
        return null;
    }

    /**
     * Answers when the returned stage has completed; the concurrency group takes its next call meanwhile. Returns null,
     * unless the call failed at once.
     */
    @Nullable
    Outcome later(@Nullable Object returned, BodyRun run, @Nullable Snapshots saving) {
        if (!(returned instanceof CompletionStage<?> stage)) {
            return ended(
                    null,
                    new NullPointerException(
                            runtime.payloads().name(call) + " returned null instead of a CompletionStage"),
                    saving);
        }
        runtime.process().core().host().accept(new HostEvent.StageReturned(call));
        // Not on the common pool: while that is busy, the stage could still take a result that nobody reads.
        run.whenInterrupted(() -> runtime.process().runner().start(_ -> cancel(stage)));
        stage.whenComplete((value, failure) -> {
            Outcome outcome = ended(value, failure, saving);
            if (outcome != null) give(outcome);
        });
        return null;
    }

    /**
     * Converts the result of a completed stage to the call's outcome. Returns null if a snapshot has to be saved before
     * the answer is sent.
     */
    private @Nullable Outcome ended(@Nullable Object value, @Nullable Throwable failure, @Nullable Snapshots saving) {
        Outcome outcome;
        try {
            running.refuseWithheldUse(failure == null ? null : cause(failure));
            outcome = failure == null ? of(value) : failed(cause(failure));
        } catch (JobException notSent) {
            outcome = failed(notSent);
        }
        if (saving == null || isLoss(outcome)) return outcome;
        saving.stageEnded(call, outcome, this::give);
        return null;
    }

    /** The exception of the user's code, without the wrapper that stages add. */
    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static void cancel(CompletionStage<?> stage) {
        try {
            stage.toCompletableFuture().cancel(true);
        } catch (UnsupportedOperationException itsOwnKind) {
            // The stage cannot be cancelled: wait until it completes.
        }
    }
}
