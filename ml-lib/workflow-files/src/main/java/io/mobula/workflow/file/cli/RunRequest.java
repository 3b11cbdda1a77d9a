package io.mobula.workflow.file.cli;

import io.mobula.run.asset.StoredSlice;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.cli.FileRetry;
import java.util.List;
import java.util.Optional;

/**
 * The arguments that choose the run of a file: a new one, or one that exists.
 *
 * @param input JSON text. A retry takes only the input that its run has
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
    RunRequest {
        if (!slice.from().isEmpty() && kept.isPresent())
            throw new IllegalArgumentException("A retry takes either --from or --keep");
        if (retried.isEmpty() && kept.isPresent())
            throw new IllegalArgumentException("--keep belongs to `mobula runs retry`");
        if (retried.isEmpty() && ifChanged.isPresent())
            throw new IllegalArgumentException("--if-changed belongs to `mobula runs retry`");
        List<String> again = slice.from().stream().limit(1).toList();
        if (retried.isPresent() && !slice.equals(new StoredSlice(List.of(), again, List.of(), false)))
            throw new IllegalArgumentException("A run keeps its slice, so a retry takes one --from");
        if (retried.isPresent() && (key.isPresent() || scheduledFor.isPresent()))
            throw new IllegalArgumentException("A run keeps its input, key and time. Leave them out of a retry");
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
