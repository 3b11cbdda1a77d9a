package io.mobula.workflow;

import io.mobula.run.RunClient;
import io.mobula.run.log.RunSummary;
import io.mobula.run.view.RunView;
import java.time.Instant;

/**
 * The state of a run at one moment.
 *
 * @param key the key given to {@link Workflows#startOnce}; may be empty
 * @param since when the run entered its state
 * @param note why the run has failed, or why it does not move; may be empty
 */
public record RunStatus(
        String id, String workflow, String key, State state, Instant started, Instant since, String note) {
    public enum State {
        /** Steps run, or wait for resources, a time or a signal. */
        RUNNING,
        /** No task starts, because the run was paused or its embedded program has ended. */
        PAUSED,
        /** Running tasks are being interrupted, or cleanup steps run. */
        CANCELLING,
        SUCCEEDED,
        FAILED,
        CANCELLED;

        public boolean hasEnded() {
            return RunSummary.State.valueOf(name()).hasEnded();
        }
    }

    static RunStatus of(RunSummary run, RunClient client) {
        RunView view = RunView.of(run, client);
        return new RunStatus(
                run.id(),
                run.identity().workflow(),
                view.key(),
                State.valueOf(view.state().name()),
                Instant.ofEpochMilli(run.identity().startedMillis()),
                Instant.ofEpochMilli(view.sinceMillis(client.store().journal())),
                view.note(client));
    }
}
