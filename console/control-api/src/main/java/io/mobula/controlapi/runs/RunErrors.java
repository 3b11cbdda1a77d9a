package io.mobula.controlapi.runs;

import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;

/** Tells the step and the last line of the error of failed runs. Thread safety: any thread. */
final class RunErrors {
    private static final int MAX_KNOWN_RUNS = 10_000;

    private final RunStore store;
    /** A retry changes the summary. */
    private final RecentValues<RunSummary, String> known = new RecentValues<>(MAX_KNOWN_RUNS);

    RunErrors(RunStore store) {
        this.store = store;
    }

    String of(RunSummary run, String note) {
        String line = ErrorLines.ofRun(note);
        // Only the stack tells whose exception it is, and reading that costs a request to the journal.
        if (!OwnFailures.mentionsGeneralClass(line)) return line;
        return known.get(
                run,
                () -> store.ending(run.id()).orElse(null) instanceof Ending.Failed(Failure why, var _)
                        ? ErrorLines.ofRun(why)
                        : line);
    }
}
