package io.mobula.workflow;

import io.mobula.run.refresh.RefreshProgress;
import io.mobula.run.refresh.RefreshStore;
import java.time.Instant;
import java.util.List;

/**
 * The state of a {@link Refresh} at one moment. It counts jobs: a job is one step for one partition.
 *
 * @param subject the asset and the chosen partitions in words
 * @param running the ids of the runs that are under way
 * @param problems about the first ten jobs that have failed or were left out, and the assets whose files were not checked
 * @param note why no run can start at the moment, or why the refresh has stopped; may be empty
 */
public record RefreshStatus(
        String id,
        String subject,
        Instant started,
        State state,
        Jobs jobs,
        List<String> running,
        List<String> problems,
        String note) {
    public enum State {
        RUNNING,
        /** Every job has succeeded, or needed no run. */
        SUCCEEDED,
        /** A job has failed or was left out. The results of the others stay. */
        FAILED,
        CANCELLED
    }

    /**
     * The numbers of jobs.
     *
     * @param unchanged those that were fresh at their turn: their inputs came out the same, or another refresh has made them
     * @param leftOut those with an input that is missing or blocked
     */
    public record Jobs(int total, int made, int unchanged, int failed, int leftOut) {
        public int done() {
            return made + unchanged + failed + leftOut;
        }
    }

    static RefreshStatus of(RefreshStore.Stored stored) {
        RefreshProgress progress = stored.progress();
        RefreshProgress.Counts counts = progress.counts();
        return new RefreshStatus(
                stored.id(),
                progress.subject(),
                Instant.ofEpochMilli(progress.startedMillis()),
                State.valueOf(progress.state().name()),
                new Jobs(progress.total(), counts.made(), counts.unchanged(), counts.failed(), counts.leftOut()),
                progress.running().stream().map(RefreshProgress.Running::run).toList(),
                List.copyOf(progress.problems()),
                progress.note());
    }
}
