package io.mobula.controlapi.runs;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueOutline;
import io.mobula.controlapi.runs.IndexedStep.Attempt;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.StepView;
import io.mobula.run.view.StepView.State;
import io.mobula.workflow.file.body.Round;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Collects the checks and pauses of one {@code wait-for} or {@code start}, and makes one step of them. */
final class PollRounds {
    private static final ValueOutline.Limits ONE_ROUND = new ValueOutline.Limits(10, 30, 200);

    /** A retry of the run may begin the rounds again. In a round, the pause comes before the check. */
    private static final Comparator<IndexedStep> IN_ORDER = Comparator.comparingInt(PollRounds::generation)
            .thenComparingLong(PollRounds::round)
            .thenComparing(PollRounds::isCheck);

    private final String path;
    private final Optional<String> workflow;
    private final StepSnapshot run;
    private final RunStorage storage;
    private final List<Row> rows = new ArrayList<>();
    /** Also those that a retry of the run has discarded. */
    private final List<IndexedStep> parts = new ArrayList<>();

    PollRounds(String path, Optional<String> workflow, StepSnapshot run, RunStorage storage) {
        this.path = path;
        this.workflow = workflow;
        this.run = run;
        this.storage = storage;
    }

    void add(Row row) {
        rows.add(row);
        parts.add(row.step());
    }

    void addDiscarded(IndexedStep step) {
        parts.add(step);
    }

    /** Whether a retry of the run has made rounds after this entry, which is then outdated. */
    boolean isAfter(IndexedStep entry) {
        return generation(latest().step()) > generation(entry);
    }

    /** @param limit the step's time limit, if it has expired */
    Row row(Optional<Row> limit) {
        Row latest = latest();
        Row decisive = limit.orElse(latest);
        State state = limit.isPresent() ? State.FAILED : state(latest);
        List<Attempt> attempts = attempts(decisive, state);
        long startedMillis = attempts.getLast().began().atMillis();
        RunEvent.Began began = began(path, attempts.getLast().began().generation(), startedMillis);
        StepHistory history = decisive.step().history();
        boolean waits = state == State.WAITING;
        Optional<IndexedStep> lastCheck = rows.stream()
                .map(Row::step)
                .filter(step -> isCheck(step) && step.history().hasSucceeded())
                .max(IN_ORDER);
        long checks = round(latest.step()) + (lastCheck.equals(Optional.of(latest.step())) ? 1 : 0);
        return new Row(
                new IndexedStep(
                        StepPaths.label(path),
                        new StepHistory(began, waits ? began : history.last(), startedMillis, history.losses(), ""),
                        attempts,
                        decisive.step().records(),
                        0,
                        state == State.RETRYING ? latest.step().attemptLimit() : OptionalInt.empty()),
                new StepView(
                        path,
                        state,
                        state == State.RETRYING ? latest.view().attempts() : 1,
                        startedMillis,
                        waits ? startedMillis : decisive.view().sinceMillis(),
                        waits
                                ? "for " + Poll.awaited(workflow)
                                : decisive.view().note()),
                Optional.of(new Poll(workflow, checks, lastCheck, waits ? latest.dueAt() : Optional.empty())));
    }

    private Row latest() {
        return Collections.max(rows, Comparator.comparing(Row::step, IN_ORDER));
    }

    private State state(Row latest) {
        return switch (latest.view().state()) {
            case QUEUED, RUNNING, WAITING -> State.WAITING;
            case SUCCEEDED, CACHED -> {
                if (latest.mark().isEmpty() && isDone(latest.step())) yield State.SUCCEEDED;
                yield run.summary().state().hasEnded() ? State.CANCELLED : State.WAITING;
            }
            case RETRYING, SKIPPED, FAILED, CANCELLED -> latest.view().state();
        };
    }

    /** Whether the loop has ended with the round of this step. Between two rounds, all of its steps have ended too. */
    private boolean isDone(IndexedStep latest) {
        return loop().map(StepSnapshot.Loop::finished)
                .filter(rounds -> rounds.count() > round(latest))
                .filter(rounds ->
                        storage.outline(rounds.carried().saved(), ONE_ROUND).data() instanceof Map<?, ?> carried
                                && carried.get(Round.DONE_KEY) instanceof Boolean done
                                && done)
                .isPresent();
    }

    /** One attempt for each execution of the run in which the step has waited. */
    private List<Attempt> attempts(Row decisive, State state) {
        var starts = new TreeMap<Integer, Long>();
        var ends = new TreeMap<Integer, Attempt>();
        // The log drops the early rounds of a long wait, but keeps the entry before them.
        loop().flatMap(StepSnapshot.Loop::start).ifPresent(first -> starts.put(first.generation(), first.atMillis()));
        for (IndexedStep part : parts)
            for (Attempt attempt : part.attempts()) {
                int generation = attempt.began().generation();
                starts.merge(generation, attempt.began().atMillis(), Math::min);
                ends.merge(generation, attempt, (one, other) -> other.endedMillis() >= one.endedMillis() ? other : one);
            }
        Attempt last = decisive.step().attempts().getLast();
        ends.put(last.began().generation(), last);
        var attempts = new ArrayList<Attempt>();
        ends.forEach((generation, end) -> {
            // The path of the entry that has ended the wait leads to its failure in the journal.
            RunEvent.Began began = began(
                    end.began().path(),
                    generation,
                    starts.getOrDefault(generation, end.began().atMillis()));
            attempts.add(
                    state == State.WAITING && generation.equals(ends.lastKey())
                            ? Attempt.of(began)
                            : new Attempt(
                                    began,
                                    "",
                                    IndexedStep.NEVER,
                                    end.endedMillis(),
                                    end.failed(),
                                    end.endRecord(),
                                    Optional.empty()));
        });
        return attempts;
    }

    private Optional<StepSnapshot.Loop> loop() {
        return Optional.ofNullable(run.loops().get(path));
    }

    private static RunEvent.Began began(String path, int generation, long atMillis) {
        return new RunEvent.Began(path, RunEvent.Step.local(StepKind.SLEEP, ""), generation, 1, atMillis);
    }

    private static int generation(IndexedStep step) {
        return step.history().began().generation();
    }

    /** The number of the step's round, from 0. */
    private static long round(IndexedStep step) {
        String path = step.path();
        return Long.parseLong(path, path.lastIndexOf('[') + 1, path.lastIndexOf(']'), 10);
    }

    private static boolean isCheck(IndexedStep step) {
        return step.history().kind() != StepKind.SLEEP;
    }
}
