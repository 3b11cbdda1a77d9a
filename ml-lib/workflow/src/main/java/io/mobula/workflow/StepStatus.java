package io.mobula.workflow;

import io.mobula.run.view.StepView;
import java.time.Instant;

/**
 * The state of a step at one moment.
 *
 * <p>The reason for a cache miss compares 16 bits of a hash for each part of the key, so it overlooks one change in
 * 65,536. The cache itself compares the whole key.
 *
 * @param path for example {@code fit[2]/train}; the third use of a name in plain code is {@code train#3}
 * @param attempts the number of attempts so far
 * @param since when the step entered its state
 * @param note where the step runs, what it waits for, why it has no result, or why it was not cached; may be empty
 */
public record StepStatus(String path, State state, int attempts, Instant started, Instant since, String note) {
    public enum State {
        /** Waits for resources, or has run for only a moment. */
        QUEUED,
        RUNNING,
        /** Waits for a time, a signal or a pool. */
        WAITING,
        /** Waits for its next attempt. */
        RETRYING,
        SUCCEEDED,
        CACHED,
        SKIPPED,
        FAILED,
        CANCELLED
    }

    static StepStatus of(StepView step) {
        return new StepStatus(
                step.path(),
                State.valueOf(step.state().name()),
                step.attempts(),
                Instant.ofEpochMilli(step.startedMillis()),
                Instant.ofEpochMilli(step.sinceMillis()),
                step.note());
    }
}
