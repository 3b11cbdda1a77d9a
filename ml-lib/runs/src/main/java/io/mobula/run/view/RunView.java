package io.mobula.run.view;

import io.mobula.run.AttachedRuns;
import io.mobula.run.RunClient;
import io.mobula.run.SavedName;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.log.RunSummary;
import io.mobula.run.record.RecordJournal;
import java.util.Optional;

/**
 * The state of a run at one moment.
 *
 * @param isOrphaned whether the run has stopped with its program
 */
public record RunView(RunSummary summary, boolean isOrphaned) {
    public static RunView of(RunSummary run, RunClient client) {
        return new RunView(run, client.isOrphaned(run));
    }

    public RunSummary.State state() {
        if (!isOrphaned) return summary.state();
        return UnsavedRuns.isUnsaved(summary) ? RunSummary.State.FAILED : RunSummary.State.PAUSED;
    }

    /** When the run entered its {@link #state}. */
    public long sinceMillis(RecordJournal journal) {
        return isOrphaned && state().hasEnded() ? UnsavedRuns.lostAtMillis(journal, summary) : summary.changedMillis();
    }

    /** The key that the user has given; may be empty. */
    public String key() {
        return SavedName.isShared(summary.identity()) ? "" : summary.identity().key();
    }

    /** Why the run has failed, or why it does not move; may be empty. */
    public String note(RunClient client) {
        if (!isOrphaned) return client.note(summary);
        if (UnsavedRuns.isUnsaved(summary)) return UnsavedRuns.LOST;
        return AttachedRuns.parent(summary)
                .map(parent -> "it continues with its step of run " + parent)
                .or(() -> fileCommand(summary, client).map(command -> command + " continues it; its process has ended"))
                .orElse("call " + continuingCall(summary) + " to continue it; its program has ended");
    }

    /** The event that continues a run which has stopped with its program. */
    public static String continuation(RunSummary orphaned, RunClient client) {
        return AttachedRuns.parent(orphaned)
                .map(parent -> "its step of run " + parent + " does")
                .or(() -> fileCommand(orphaned, client).map(command -> "you call " + command))
                .orElse("a program calls " + continuingCall(orphaned));
    }

    private static Optional<String> fileCommand(RunSummary orphaned, RunClient client) {
        var hints = new RunHints(client, orphaned.id());
        return hints.fileToFillIn().map(hints::continueWith);
    }

    private static String continuingCall(RunSummary orphaned) {
        if (AttachedRuns.isAttached(orphaned)) return "fit with resume()";
        String find = "find(workflow, \"" + orphaned.id() + "\")";
        return orphaned.identity().key().isEmpty() ? find : "startOnce or " + find;
    }
}
