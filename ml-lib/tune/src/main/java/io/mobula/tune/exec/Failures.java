package io.mobula.tune.exec;

import io.mobula.run.view.Words;
import io.mobula.tune.Result;
import io.mobula.tune.SweepException;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.setup.SweepAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Throws an exception when a sweep has no result because of failed trials, with their most frequent causes. */
public final class Failures {
    private static final int SHOWN = 3;

    private Failures() {}

    /**
     * Throws {@link SweepException} if all trials have failed, or if the sweep has given up.
     *
     * @param causes the exceptions that ended trials, by the number of the trial
     */
    public static <C, M> void check(
            SweepAccess access,
            String sweep,
            List<Result<C, M>> all,
            Map<Integer, Throwable> causes,
            Optional<String> whyGivenUp) {
        Optional<Throwable> first =
                causes.entrySet().stream().min(Map.Entry.comparingByKey()).map(Map.Entry::getValue);
        if (whyGivenUp.isPresent())
            throw access.exception(SweepException.Code.SWEEP_FAILED, sweep, whyGivenUp.get(), first.orElse(null));
        checkPromoted(access, sweep, all);
        if (all.isEmpty() || !all.stream().allMatch(result -> result.status().isFailure())) return;
        Map<String, Long> counts = all.stream().collect(Collectors.groupingBy(Failures::cause, Collectors.counting()));
        String kinds = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(SHOWN)
                .map(entry -> counts.size() == 1 ? entry.getKey() : entry.getKey() + trials(entry.getValue()))
                .collect(Collectors.joining("; "));
        String more = counts.size() > SHOWN ? "; and " + (counts.size() - SHOWN) + " other causes" : "";
        throw access.exception(
                SweepException.Code.SWEEP_FAILED,
                sweep,
                "has no result: all %d trials failed: %s%s. Test the trainable with a single configuration, or set retry(…) if the cause is temporary"
                        .formatted(all.size(), kinds, more),
                first.orElse(null));
    }

    /** The rest of a sentence about a sweep that has given up. */
    static <C, M> String givenUp(int failed, Result<C, M> first) {
        return "has given up, because its first " + Words.count(failed, "trial") + " failed alike: " + cause(first)
                + ". Fix the cause. To try all trials anyway, use neverGiveUp() in Java,"
                + " `give-up-after: never` in a step, or give_up_after=\"never\" in Python";
    }

    /** The best trials may have failed only because they continued. A worse one must not win. */
    private static <C, M> void checkPromoted(SweepAccess access, String sweep, List<Result<C, M>> all) {
        if (all.stream().noneMatch(trial -> trial.status() == TrialStatus.STOPPED)) return;
        for (Result<C, M> trial : all)
            if (CheckpointIgnored.isIn(trial.cause()))
                throw access.exception(
                        SweepException.Code.SWEEP_FAILED,
                        sweep,
                        "has no result, because its best trials have failed: " + cause(trial)
                                + ". Run them again with retryFailed()",
                        null);
    }

    private static String trials(long count) {
        return " (" + Words.count(count, "trial") + ")";
    }

    /** The first line of the trial's cause. */
    private static <C, M> String cause(Result<C, M> result) {
        return result.cause().lines().findFirst().orElse(result.status().word());
    }
}
