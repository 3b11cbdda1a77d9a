package io.mobula.controlapi.runs;

import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.runs.IndexedStep.Attempt;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.StepView;
import io.mobula.run.view.StepView.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shows the steps of a run as its author has written them. All rounds of a {@code wait-for} or a {@code start} become one
 * step, and an expired time limit becomes the failure of its step.
 *
 * @param fileSteps by their names
 */
record StepFolding(StepSnapshot run, Map<String, FileStep> fileSteps, RunStorage storage) {
    StepSnapshot fold() {
        var polls = new HashMap<String, PollRounds>();
        var limits = new HashMap<String, Row>();
        for (Row row : run.rows()) {
            limitedStep(row).ifPresent(path -> limits.put(path, row));
            pollOf(row.step())
                    .ifPresent(path -> polls.computeIfAbsent(path, this::rounds).add(row));
        }
        if (polls.isEmpty() && limits.isEmpty()) return run;
        var discarded = new ArrayList<IndexedStep>();
        for (IndexedStep step : run.discarded())
            pollOf(step).map(polls::get).ifPresentOrElse(poll -> poll.addDiscarded(step), () -> discarded.add(step));
        return run.withSteps(rows(polls, limits), discarded);
    }

    private List<Row> rows(Map<String, PollRounds> polls, Map<String, Row> limits) {
        var own = new HashMap<String, Row>();
        for (Row row : run.rows()) {
            String path = row.view().path();
            if (polls.containsKey(path) || limits.containsKey(path)) own.put(path, row);
        }
        var folded = new HashMap<String, Row>();
        var rows = new ArrayList<Row>();
        for (Row row : run.rows()) {
            String path = limitedStep(row)
                    .or(() -> pollOf(row.step()))
                    .orElse(row.view().path());
            if (!polls.containsKey(path) && !limits.containsKey(path)) rows.add(row);
            else if (!folded.containsKey(path)) {
                folded.put(path, combine(path, find(own, path), find(polls, path), find(limits, path)));
                rows.add(folded.get(path));
            }
        }
        return rows;
    }

    /** @param own the step's own entry: that of a task, or one that says that the step is skipped, marked or waits for a pool */
    private static Row combine(String path, Optional<Row> own, Optional<PollRounds> poll, Optional<Row> limit) {
        Optional<Row> current = own.filter(row -> poll.isEmpty() || !poll.get().isAfter(row.step()));
        if (current.isPresent()) {
            Row row = current.get();
            return limit.isPresent() && row.view().state() == State.CANCELLED
                    ? new Row(failedBy(limit.get(), row.step()), failedBy(limit.get(), row.view()))
                    : row;
        }
        return poll.isPresent() ? poll.get().row(limit) : asOwner(path, limit.orElseThrow());
    }

    /** The attempt that the limit has cancelled gets the failure of the limit. */
    private static IndexedStep failedBy(Row limit, IndexedStep task) {
        Attempt last = task.attempts().getLast();
        if (last.failed()) return task;
        Attempt end = limit.step().attempts().getLast();
        var attempts = new ArrayList<>(task.attempts());
        attempts.set(
                attempts.size() - 1,
                new Attempt(
                        at(limit.step().path(), last.began()),
                        last.node(),
                        last.runningMillis(),
                        end.endedMillis(),
                        true,
                        end.endRecord(),
                        last.usage()));
        return new IndexedStep(task.name(), task.history(), attempts, task.records(), 0, task.attemptLimit());
    }

    private static RunEvent.Began at(String path, RunEvent.Began began) {
        return new RunEvent.Began(path, began.step(), began.generation(), began.attempt(), began.atMillis());
    }

    private static StepView failedBy(Row limit, StepView step) {
        return new StepView(
                step.path(),
                State.FAILED,
                step.attempts(),
                step.startedMillis(),
                step.sinceMillis(),
                limit.view().note());
    }

    /** A block, a map or a loop has no entry of its own, so its time limit stands for it. */
    private static Row asOwner(String path, Row limit) {
        IndexedStep step = limit.step();
        StepHistory history = step.history();
        StepView view = limit.view();
        return new Row(
                new IndexedStep(
                        StepPaths.label(path),
                        new StepHistory(
                                at(path, history.began()), history.last(), history.firstMillis(), history.losses(), ""),
                        step.attempts(),
                        step.records(),
                        0,
                        step.attemptLimit()),
                new StepView(path, view.state(), 1, view.startedMillis(), view.sinceMillis(), view.note()));
    }

    /** The path of the step whose time is up, if the row is that of its limit. */
    private static Optional<String> limitedStep(Row row) {
        return row.step().history().kind() == StepKind.LIMIT
                ? Optional.of(StepPaths.owner(row.step().path())).filter(path -> !path.isEmpty())
                : Optional.empty();
    }

    /** The path of the polling step that has this check or pause in one of its rounds. */
    private Optional<String> pollOf(IndexedStep step) {
        int slash = step.name().lastIndexOf('/');
        // Without all rounds, the state of a wait is not known.
        if (slash < 0 || !run.omitted().isEmpty()) return Optional.empty();
        return find(fileSteps, step.name().substring(0, slash))
                .filter(FileStep::polls)
                .filter(_ -> step.path().startsWith("]/", step.path().lastIndexOf('/') - 1))
                .map(_ -> step.path().substring(0, step.path().lastIndexOf('[')));
    }

    private PollRounds rounds(String path) {
        Optional<String> workflow = find(fileSteps, StepPaths.label(path)).flatMap(FileStep::workflow);
        return new PollRounds(path, workflow, run, storage);
    }

    private static <T> Optional<T> find(Map<String, T> all, String key) {
        return Optional.ofNullable(all.get(key));
    }
}
