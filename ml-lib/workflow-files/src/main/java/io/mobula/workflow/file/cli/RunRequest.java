package io.mobula.workflow.file.cli;

import io.mobula.run.asset.StoredSlice;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.cli.FileRetry;
import java.util.List;
import java.util.Optional;

/**
 * The arguments that choose the run of a file: a new one, or one that exists.
 *
 * @param input JSON text, for a new run
 * @param continued the id of a run that continues unless it has ended
 * @param retried the id of an ended run that is retried
 * @param slice the slice of a new run; for a retry, the step to run again
 */
record RunRequest(
        Optional<String> input,
        Optional<String> key,
        Optional<String> scheduledFor,
        Optional<String> continued,
        Optional<String> retried,
        StoredSlice slice,
        Optional<String> kept,
        Optional<IfChanged> ifChanged) {
    static RunRequest toStart(
            Optional<String> input, Optional<String> key, Optional<String> scheduledFor, StoredSlice slice) {
        Optional<String> none = Optional.empty();
        return new RunRequest(input, key, scheduledFor, none, none, slice, none, Optional.empty());
    }

    static RunRequest toContinue(String id) {
        Optional<String> none = Optional.empty();
        return new RunRequest(none, none, none, Optional.of(id), none, StoredSlice.WHOLE, none, Optional.empty());
    }

    static RunRequest toRetry(FileRetry retry) {
        Optional<String> none = Optional.empty();
        var again = new StoredSlice(List.of(), retry.from().stream().toList(), List.of(), false);
        return new RunRequest(none, none, none, none, Optional.of(retry.run()), again, retry.kept(), retry.ifChanged());
    }

    /** The step that a retry runs again. */
    Optional<String> from() {
        return slice.from().stream().findFirst();
    }

    /** The run that the user has named. */
    Optional<String> id() {
        return continued.or(() -> retried);
    }
}
