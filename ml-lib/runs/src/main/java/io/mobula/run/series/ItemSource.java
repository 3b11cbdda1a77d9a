package io.mobula.run.series;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The items of one series, with its stored progress. It may keep a cache between turns. Methods block. */
public interface ItemSource {
    /** Reads the progress. Empty if the series has ended or is deleted. */
    Optional<Turn> beginTurn();

    /** Changes the progress in memory. Its transactions commit only if nobody has changed the stored progress since it was read. */
    interface Turn {
        /** The ids of the runs whose ends are not counted yet. */
        List<String> running();

        void runStopped(String run, Stop stop);

        SeriesRules.Load load();

        /** Requires that the supply is {@link SeriesRules.Supply#READY}. */
        Need takeItem();

        /** Says why no run can start at the moment. */
        void setNote(String note);

        void endSeries();

        /** The transaction that stores the progress. Empty if nothing has changed. */
        Optional<Transaction> changes();
    }

    /** The reason why a run is no longer under way. */
    sealed interface Stop {
        record Ended(RunSummary run) implements Stop {}

        /** Its embedded program has ended, so it may never continue. */
        record Orphaned() implements Stop {}

        record Deleted() implements Stop {}
    }

    /** What an item needs. */
    sealed interface Need {
        /** The item is counted already. */
        record Nothing() implements Need {}

        /** @param changes gets the id of the run, and returns the changes of the turn with that start */
        record NewRun(RegisteredWorkflows.CausedRun run, Function<String, Transaction> changes) implements Need {}

        /** The end of a run that somebody else has started. The series has taken that run for its own, or waits for it. */
        record EndOf(RunStore.Stored run) implements Need {}
    }
}
