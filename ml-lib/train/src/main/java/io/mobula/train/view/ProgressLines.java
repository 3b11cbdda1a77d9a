package io.mobula.train.view;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.ShortText;
import io.mobula.train.Progress;
import io.mobula.train.Report;
import io.mobula.train.group.GroupSize;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The lines that a training run prints: at its start, when its loops begin, for its first report, from time to time,
 * before a change of its size, and at its end.
 *
 * <p>Times are in seconds since the start.
 *
 * <p>Thread safety: all methods may be called from any thread.
 */
public final class ProgressLines {
    private static final double FIRST_PAUSE = 5;
    private static final double LONGEST_PAUSE = 60;
    private static final int LONGEST_METRICS = 200;
    private static final int SHOWN_NODES = 4;

    private final String run;
    private final Consumer<String> out;

    /** The current activity of the run. */
    private String now;

    private double due;
    private double pause = FIRST_PAUSE;
    private long step;

    public ProgressLines(String run, GroupSize size, Consumer<String> out) {
        this.run = PrintableText.of(run);
        this.out = out;
        this.now = "starting " + size.text();
    }

    public synchronized void heard(Progress progress, double seconds) {
        switch (progress) {
            case Progress.Started(int attempt, long fromStep, List<String> nodes) -> {
                now = (attempt == 1 ? "" : "attempt " + attempt + ": ")
                        + GroupSize.fixed(nodes.size()).text() + " on " + names(nodes)
                        + (fromStep == 0 ? "" : ", from step " + fromStep);
                print(seconds);
            }
            case Progress.Reported(Report report) -> {
                boolean first = step == 0;
                step = report.step();
                now = "step " + step + ": " + metrics(report);
                if (first) print(seconds);
                else tick(seconds);
            }
            case Progress.AttemptFailed(int attempt, String _) -> now = "attempt " + attempt + " failed";
            case Progress.Finished(int restarts) -> {
                String again = restarts == 0 ? "" : restarts == 1 ? ", 1 restart" : ", " + restarts + " restarts";
                now = "done" + again + (step == 0 ? "" : "; " + now);
                print(seconds);
            }
            case Progress.Committed _, Progress.NotSaved _ -> {}
        }
    }

    public synchronized void resizing(String reason, double seconds) {
        now = "resizing after step " + step + ": " + PrintableText.of(reason);
        print(seconds);
    }

    /** Prints a line if it is time for one. The caller should do this at least once a second. */
    public synchronized void tick(double seconds) {
        if (seconds < due) return;
        if (due > 0) pause = Math.min(LONGEST_PAUSE, pause * 2);
        print(seconds);
    }

    /** Called when the program is ended before the run. */
    public synchronized void interrupted(double seconds, String remedy) {
        out.accept("\nInterrupted. " + line(seconds) + "\n" + remedy);
        due = Double.POSITIVE_INFINITY;
    }

    private void print(double seconds) {
        if (due == Double.POSITIVE_INFINITY) return;
        out.accept(line(seconds));
        due = seconds + pause;
    }

    private String line(double seconds) {
        return String.format(Locale.ROOT, "%s: %s, %.1f s", run, now, seconds);
    }

    private static String names(List<String> nodes) {
        List<String> all = nodes.stream().distinct().map(PrintableText::of).toList();
        String first = all.stream().limit(SHOWN_NODES).collect(Collectors.joining(", "));
        return all.size() <= SHOWN_NODES ? first : first + " and " + (all.size() - SHOWN_NODES) + " more nodes";
    }

    /** The metrics of rank 0, with a note if they do not stand for all ranks. */
    private static String metrics(Report report) {
        String text = PrintableText.of(String.valueOf(report.metrics().getFirst()));
        String shown = ShortText.of(text, LONGEST_METRICS);
        return report.metrics().stream().distinct().count() == 1 ? shown : shown + " on rank 0";
    }
}
