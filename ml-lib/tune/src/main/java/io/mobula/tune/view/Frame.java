package io.mobula.tune.view;

import io.mobula.api.spi.PrintableText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress of a sweep at one moment, as the display shows it.
 *
 * @param sweep the name of the sweep
 * @param rows all trials, in the order of their numbers
 * @param planned the number of trials, including those that have no row yet
 * @param best the best trial so far; empty if none has reported
 * @param seconds the time since the start of the sweep
 */
public record Frame(String sweep, Columns columns, List<Row> rows, int planned, Optional<Row> best, double seconds) {
    public Frame {
        rows = List.copyOf(rows);
    }

    long count(Row.Kind kind) {
        return rows.stream().filter(row -> row.kind() == kind).count();
    }

    long ended() {
        return rows.stream().filter(Row::hasEnded).count();
    }

    /** Returns a line such as {@code digits: 12/24 ended, 4 running, 8 waiting, 1 failed, 3.2 s}. */
    public String counts() {
        int trials = Math.max(planned, rows.size());
        long failed = count(Row.Kind.FAILED);
        return String.format(
                Locale.ROOT,
                "%s: %d/%d ended, %d running, %d waiting%s, %.1f s",
                PrintableText.of(sweep),
                ended(),
                trials,
                count(Row.Kind.RUNNING),
                count(Row.Kind.WAITING) + trials - rows.size(),
                failed == 0 ? "" : ", " + failed + " failed",
                seconds);
    }

    /** Returns a line such as {@code best: 0.9731 trial-07 (20 iterations) rate=0.01}; empty before the first report. */
    public Optional<String> bestLine() {
        return best.map(row -> String.format(
                Locale.ROOT,
                "best: %.5g  %s (%d iteration%s)  %s",
                row.value().orElse(Double.NaN),
                row.trial(),
                row.iteration(),
                row.iteration() == 1 ? "" : "s",
                PrintableText.of(row.config())));
    }
}
