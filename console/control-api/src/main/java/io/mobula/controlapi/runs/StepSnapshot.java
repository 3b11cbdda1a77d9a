package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.view.StepView;
import java.time.Instant;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The steps of a run at one moment. Nothing changes it.
 *
 * @param rows the steps in the order of their first attempts
 * @param discarded the steps of earlier retries that no longer count
 * @param omitted for each name, the states of the steps that are too old to be among the rows
 * @param items for the name of each map, the number of its items
 * @param loops by their paths; only those that carry small values
 * @param signalNotes the types and questions of the signals that steps wait for, by the paths of these entries
 * @param logRecords the records that have entries of the log
 * @param records the number of records of the run's events
 */
record StepSnapshot(
        StepView.OfRun facts,
        List<Row> rows,
        List<IndexedStep> discarded,
        Map<String, Map<StepView.State, Integer>> omitted,
        Map<String, Integer> items,
        Map<String, Loop> loops,
        Map<String, String> signalNotes,
        BitSet logRecords,
        int records,
        boolean usesArtifacts,
        boolean usesAssets) {
    /** @param start the beginning of the entry before the first round */
    record Loop(RunEvent.Rounds finished, Optional<RunEvent.Began> start) {}

    /** @param poll present if the row stands for all rounds of a wait */
    record Row(IndexedStep step, StepView view, Optional<Poll> poll) {
        Row(IndexedStep step, StepView view) {
            this(step, view, Optional.empty());
        }

        /** {@code done} or {@code skipped}, if a person has ended the step without running it. */
        Optional<String> mark() {
            return step.history().began().step().mark().map(Texts::word);
        }

        OptionalLong resultBytes() {
            return step.history().hasSucceeded() && step.resultBytes() > 0
                    ? OptionalLong.of(step.resultBytes())
                    : OptionalLong.empty();
        }

        boolean awaitsSignal() {
            return view.state() == StepView.State.WAITING && step.history().kind() == StepKind.SIGNAL;
        }

        /** The last line of the error, if the step has failed. */
        Optional<String> error() {
            if (view.state() != StepView.State.FAILED) return Optional.empty();
            return Optional.of(step.history()
                    .failure()
                    .map(failure -> ErrorLines.last(view.note(), failure))
                    .orElseGet(() -> ErrorLines.last(view.note())));
        }

        /** The end of a sleep, or the time of the next attempt or check. */
        Optional<Instant> dueAt() {
            StepHistory history = step.history();
            if (view.state() == StepView.State.RETRYING && history.last() instanceof RunEvent.Failed failed)
                return Optional.of(Instant.ofEpochMilli(failed.retryAtMillis().orElseThrow()));
            if (poll.isPresent()) return poll.get().nextCheck();
            if (view.state() == StepView.State.WAITING && history.kind() == StepKind.SLEEP)
                return Optional.of(
                        Instant.ofEpochMilli(history.began().step().endMillis().orElseThrow()));
            return Optional.empty();
        }
    }

    /** The number of steps with each mark; empty if none has one. */
    static Optional<Map<String, Integer>> marks(List<Row> rows) {
        var counts = new TreeMap<String, Integer>();
        for (Row row : rows) row.mark().ifPresent(mark -> counts.merge(mark, 1, Integer::sum));
        return counts.isEmpty() ? Optional.empty() : Optional.of(counts);
    }

    StepSnapshot withSteps(List<Row> otherRows, List<IndexedStep> otherDiscarded) {
        return new StepSnapshot(
                facts,
                otherRows,
                otherDiscarded,
                omitted,
                items,
                loops,
                signalNotes,
                logRecords,
                records,
                usesArtifacts,
                usesAssets);
    }

    RunSummary summary() {
        return facts.run().summary();
    }

    /** The step with this path. A step that waits for a pool is found by its own path too. */
    Optional<Row> find(String path) {
        for (Row row : rows.reversed()) if (row.view().path().equals(path)) return Optional.of(row);
        return Optional.empty();
    }

    /** For each name, in the order in which they began, the number of steps in each state. */
    Map<String, Map<StepView.State, Integer>> statesByName() {
        var counts = new LinkedHashMap<String, Map<StepView.State, Integer>>();
        omitted.forEach((name, states) -> counts.put(name, new EnumMap<>(states)));
        for (Row row : rows)
            counts.computeIfAbsent(row.step().name(), _ -> new EnumMap<>(StepView.State.class))
                    .merge(row.view().state(), 1, Integer::sum);
        return counts;
    }
}
