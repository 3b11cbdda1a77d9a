package io.mobula.tune.view;

import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.tune.Display;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import java.time.Duration;
import java.util.List;

/**
 * Waits for the end of a sweep and shows its progress. If the program is interrupted, it prints and saves the results so far.
 *
 * <p>Thread safety: a lock keeps the waiting thread and the thread that ends the program from printing at the same time.
 */
public final class Watcher<C, M> {
    /** How long to wait for a stopped sweep to end its trials and its report inbox. Otherwise the session would end them and warn about unfinished tasks. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(3);

    /** How long the end of the program is delayed to save the results so far. */
    private static final Duration SAVE_LIMIT = Duration.ofSeconds(5);

    /** Further metrics would push the configuration out of the window. */
    private static final int MOST_METRICS = 2;

    private final WatchedSweep<C, M> sweep;
    private final SweepView view;
    private final long startNanos = System.nanoTime();
    private boolean interrupted;

    private Watcher(WatchedSweep<C, M> sweep, SweepView view) {
        this.sweep = sweep;
        this.view = view;
    }

    /** Waits for the results. An interrupt of this thread stops the sweep, unless it is detached. */
    public static <C, M> Results<C, M> watch(WatchedSweep<C, M> sweep, Display display, Duration redraw) {
        Watcher<C, M> watcher = new Watcher<>(sweep, SweepView.of(display));
        if (display == Display.NONE) return watcher.watch(redraw);
        try (var _ = ShutdownTask.register("sweep-results", SAVE_LIMIT, watcher::interrupted)) {
            return watcher.watch(redraw);
        }
    }

    private Results<C, M> watch(Duration redraw) {
        try {
            while (!sweep.await(redraw)) show();
        } catch (WaitInterruptedException e) {
            sweep.abandon(STOP_LIMIT);
            throw e;
        }
        finish();
        return sweep.results();
    }

    private synchronized void show() {
        if (!interrupted) view.show(frame(sweep.soFar()));
    }

    private synchronized void finish() {
        if (!interrupted) view.finish(frame(sweep.soFar()));
    }

    private void interrupted() {
        if (sweep.howToContinue().isEmpty() && sweep.isDone()) return;
        List<Result<C, M>> soFar = sweep.lastKnown();
        PartialResults<C, M> partial = new PartialResults<>(frame(soFar), sweep.ranking(), soFar);
        synchronized (this) {
            interrupted = true;
            System.out.println(partial.summary());
        }
        System.out.println(sweep.howToContinue().orElseGet(partial::save));
    }

    private Frame frame(List<Result<C, M>> results) {
        Columns columns = ResultTable.columns(sweep.ranking(), results, MOST_METRICS);
        return new Frame(
                sweep.name(),
                columns,
                results.stream().map(result -> ResultTable.row(result, columns)).toList(),
                sweep.planned(),
                sweep.ranking().best(results).map(best -> ResultTable.row(best, columns)),
                (System.nanoTime() - startNanos) / 1e9);
    }
}
