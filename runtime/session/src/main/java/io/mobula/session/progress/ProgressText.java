package io.mobula.session.progress;

import io.mobula.api.spi.PrintableText;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Words the progress of a map or a wait. Python's {@code progress.py} writes the same line. */
public final class ProgressText {
    private static final int BAR_CHARS = 20;
    private static final int MAX_NAME_CHARS = 60;
    private static final long MIN_MEASURED_NANOS = 1_000_000_000;

    private final String name;
    private final String unit;
    private final Optional<Long> total;

    /** The rate is measured from the first line on, because a wait may begin when much is done. */
    private long firstDone = -1;

    private long firstNanos;

    /** @param unit such as {@code items} */
    public ProgressText(String name, String unit, Optional<Long> total) {
        this.name = name;
        this.unit = unit;
        this.total = total;
    }

    /** The name comes last, because a narrow terminal cuts the line. */
    String line(long done, long nowNanos) {
        if (firstDone < 0) {
            firstDone = done;
            firstNanos = nowNanos;
        }
        String shown = PrintableText.of(name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)));
        if (total.isEmpty() || done > total.get()) return String.format(Locale.ROOT, "%,d %s: %s", done, unit, shown);
        long all = total.get();
        int full = (int) (BAR_CHARS * done / Math.max(1, all));
        String left = done == firstDone || nowNanos - firstNanos < MIN_MEASURED_NANOS
                ? ""
                : ", about " + time((double) (nowNanos - firstNanos) * (all - done) / (done - firstDone)) + " left";
        String bar = "#".repeat(full) + "-".repeat(BAR_CHARS - full);
        return String.format(Locale.ROOT, "[%s] %,d of %,d %s%s: %s", bar, done, all, unit, left, shown);
    }

    private static String time(double nanos) {
        Duration time = Duration.ofSeconds((long) Math.ceil(nanos / 1e9));
        if (time.toMinutes() < 2) return time.toSeconds() + " s";
        return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
    }
}
