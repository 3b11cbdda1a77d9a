package io.mobula.run;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies a saved sweep or training run. Outside a workflow, one name means one run for all programs. Inside a step,
 * the name is valid only for that step, so each run of a workflow gets a sweep of its own.
 *
 * @param workflow the name under which the run is listed, such as {@code sweep.digits}
 */
public record SavedName(String workflow, Optional<Step> step) {
    /** The key of all runs that belong to no step. */
    static final String SHARED_KEY = RunSummary.Identity.LIBRARY_KEY;

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._-]{1,90}");
    private static final int MOST_KEY_CHARS = 200;

    /**
     * The step to which a saved run belongs. All attempts of the step have the same idempotency key.
     *
     * @param isWholeRun whether the step is all that its run does. It then has one sweep, whatever its key
     */
    public record Step(String run, String path, String idempotencyKey, boolean isWholeRun) {}

    public static SavedName of(String kind, String name) {
        if (!NAME.matcher(name).matches())
            throw new IllegalArgumentException("'" + PrintableText.of(name)
                    + "' cannot be the name of a saved run: use up to 90 letters, digits, '.', '_' and '-'");
        return new SavedName(kind + "." + name, Optional.empty());
    }

    /** Whether the run is a saved sweep or training run that belongs to no step. Its key means nothing to users. */
    public static boolean isShared(RunSummary.Identity run) {
        return run.isSavedByName();
    }

    public SavedName in(Step owner) {
        return new SavedName(workflow, Optional.of(owner));
    }

    /** The run's key. For the run of a step it is the id of the step's run, a slash, and the start of the path. */
    String key() {
        String key = step.map(owner -> owner.run() + "/" + owner.path()).orElse(SHARED_KEY);
        return key.substring(
                0, key.offsetByCodePoints(0, Math.min(key.codePointCount(0, key.length()), MOST_KEY_CHARS)));
    }

    /** The stream whose header is the id of the run. */
    String stream() {
        return step.map(owner -> streamsIn(owner.run()) + owner.idempotencyKey())
                .orElse(Streams.KEY.of(workflow, SHARED_KEY));
    }

    /** The prefix of the {@link #stream}s that this name has in the steps of a run. */
    String streamsIn(String run) {
        return Streams.children(run) + workflow + "/";
    }
}
