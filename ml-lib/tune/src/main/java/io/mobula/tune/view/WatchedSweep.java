package io.mobula.tune.view;

import io.mobula.tune.Display;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.Sweep;
import io.mobula.tune.rank.TrialRanking;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A sweep whose progress a {@link Watcher} can show. */
public interface WatchedSweep<C, M> extends Sweep<C, M> {
    /** How often the display is updated. */
    Duration REDRAW = Duration.ofMillis(200);

    @Override
    default Results<C, M> watch(Display display) {
        return Watcher.watch(this, display, REDRAW);
    }

    TrialRanking<M> ranking();

    /** The number of trials, including those that have no configuration yet. */
    int planned();

    /** Waits for the end of the sweep, at most this long. Returns whether it has ended. */
    boolean await(Duration atMost);

    /** Handles an interrupt of the watching thread: stops a sweep of this process, and waits for its end. */
    void abandon(Duration atMost);

    /** The trials as this process knows them. Works while the session is closing. */
    List<Result<C, M>> lastKnown();

    /** Tells the user how the sweep continues after Ctrl-C; empty if it is not saved. */
    Optional<String> howToContinue();
}
