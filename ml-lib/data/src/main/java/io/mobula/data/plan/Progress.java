package io.mobula.data.plan;

import java.io.Console;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Reports a stage that takes long. A terminal gets one line that is redrawn, and a log gets a line every 10 s. */
final class Progress {
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

    enum Style {
        REDRAW(TimeUnit.MILLISECONDS.toNanos(200)),
        LINES(TimeUnit.SECONDS.toNanos(10)),
        OFF(0);

        private final long pauseNanos;

        Style(long pauseNanos) {
            this.pauseNanos = pauseNanos;
        }
    }

    private final PrintStream out;
    private final Style style;
    private final String label;
    private final int shards;
    private final long startNanos;
    private long dueNanos;
    private boolean isShown;
    private int finished;
    private long rows;

    Progress(PrintStream out, Style style, String label, int shards, long nowNanos) {
        this.out = out;
        this.style = style;
        this.label = label;
        this.shards = shards;
        this.startNanos = nowNanos;
        this.dueNanos = nowNanos + QUIET_NANOS;
    }

    static Progress onStandardError(String label, int shards) {
        Style style = "false".equals(System.getProperty("mobula.tables.progress"))
                ? Style.OFF
                : isTerminal() ? Style.REDRAW : Style.LINES;
        return new Progress(System.err, style, label, shards, System.nanoTime());
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null again.
    private static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
    }

    /** Counts the shards of an earlier attempt. That is always reported. */
    void reused(int count) {
        finished += count;
        if (count == 0) return;
        out.printf(Locale.ROOT, "%s: %,d of %,d shards are reused from an interrupted attempt%n", label, count, shards);
    }

    void finished(long shardRows) {
        finished++;
        rows += shardRows;
    }

    void show(long nowNanos) {
        if (style == Style.OFF || nowNanos - dueNanos < 0 || finished == shards) return;
        dueNanos = nowNanos + style.pauseNanos;
        isShown = true;
        print(nowNanos, style == Style.LINES ? "\n" : "");
    }

    void end(long nowNanos) {
        if (isShown) print(nowNanos, "\n");
        isShown = false;
    }

    private void print(long nowNanos, String end) {
        double seconds = (nowNanos - startNanos) / 1e9;
        // Only finished shards have counted their rows, and "0 rows/s" would read as a hang.
        String rate = rows == 0 ? "" : String.format(Locale.ROOT, "%,d rows, %,.0f rows/s, ", rows, rows / seconds);
        String line =
                String.format(Locale.ROOT, "%s: %,d of %,d shards, %s%.0f s", label, finished, shards, rate, seconds);
        out.print((style == Style.REDRAW ? "\r" + line + "\033[K" : line) + end);
        out.flush();
    }
}
