package io.mobula.workflow.file.cli;

import io.mobula.run.asset.StoredSlice;
import io.mobula.workflow.IfChanged;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of {@code workflow run} that choose the run: a new one, or one that exists.
 *
 * @param input JSON text. A retry takes only the input that its run has
 * @param continued the id after {@code --continue}
 * @param retried the id after {@code --retry}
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
        if (continued.isPresent() && retried.isPresent())
            throw new IllegalArgumentException("run takes either --continue or --retry");
        if (!slice.from().isEmpty() && kept.isPresent())
            throw new IllegalArgumentException("--retry takes either --from or --keep");
        if (retried.isEmpty() && kept.isPresent()) throw new IllegalArgumentException("--keep needs --retry RUN");
        if (retried.isEmpty() && ifChanged.isPresent())
            throw new IllegalArgumentException("--if-changed needs --retry RUN");
        List<String> again =
                slice.from().stream().limit(retried.isPresent() ? 1 : 0).toList();
        if ((continued.isPresent() || retried.isPresent())
                && !slice.equals(new StoredSlice(List.of(), again, List.of(), false)))
            throw new IllegalArgumentException("A run keeps its slice. --retry takes one --from, and --continue none");
        if ((continued.isPresent() || retried.isPresent())
                && ((input.isPresent() && continued.isPresent()) || key.isPresent() || scheduledFor.isPresent()))
            throw new IllegalArgumentException(
                    "A run keeps its input, key and time. Leave them out with --continue and --retry");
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
