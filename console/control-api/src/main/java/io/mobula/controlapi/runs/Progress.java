package io.mobula.controlapi.runs;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.exec.FormField;
import io.mobula.run.exec.JsonCheck;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.StepView;
import io.mobula.run.view.StepView.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The schema {@code RunProgress}: the counts of a run's steps, what they wait for, and their first failure. */
record Progress(
        int steps,
        Map<String, Integer> states,
        List<OfName> names,
        int nameCount,
        List<Wait> waits,
        Optional<FailureJson> firstFailure,
        boolean provisional) {
    private static final int MOST_NAMES = 1_000;
    private static final int MOST_WAITS = 100;
    private static final int MAX_QUESTION_CHARS = 200;
    /** A body is announced when it has run for about 300 ms, so a step that is queued for less than this may be running. */
    private static final long SURELY_QUEUED_MILLIS = 1_000;
    /** An estimate needs this many ended steps. */
    private static final int LEAST_SAMPLES = 3;

    record OfName(
            String name,
            Map<String, Integer> states,
            Optional<Map<String, Integer>> answers,
            Optional<Map<String, Integer>> marks,
            int expected,
            OptionalLong meanMillis,
            OptionalLong remainingMillis) {}

    record Wait(
            @JsonProperty("for") String awaited,
            Optional<String> detail,
            String name,
            String step,
            int steps,
            Instant since,
            Optional<Instant> dueAt,
            int attempts,
            OptionalInt attemptLimit,
            Optional<String> question,
            Optional<FormField> form,
            Optional<String> loop,
            Optional<Poll.Json> poll) {}

    /** The times and the marks of the steps of one name. */
    private static final class Tally {
        final List<Row> marked = new ArrayList<>(0);
        String firstPath = "";
        /** When the first of its steps began in the run's latest retry, and how many of those have ended. */
        long firstMillis = Long.MAX_VALUE;

        int ended;
        int succeeded;
        long succeededMillis;
    }

    static Progress of(
            StepSnapshot run,
            Function<List<Row>, Optional<Map<String, Integer>>> answers,
            Function<Poll, Poll.Json> polls,
            Optional<FailureJson> firstFailure,
            long nowMillis) {
        Map<String, Map<State, Integer>> byName = run.statesByName();
        var states = new EnumMap<State, Integer>(State.class);
        byName.values().forEach(counts -> counts.forEach((state, count) -> states.merge(state, count, Integer::sum)));
        Map<String, Tally> tallies = tallies(run);
        Map<String, List<Row>> signals = run.rows().stream()
                .filter(row -> row.step().history().kind() == StepKind.SIGNAL)
                .collect(Collectors.groupingBy(row -> row.step().name()));
        List<OfName> names = byName.entrySet().stream()
                .limit(MOST_NAMES)
                .map(entry -> ofName(
                        run,
                        answers.apply(signals.getOrDefault(entry.getKey(), List.of())),
                        entry,
                        tallies.getOrDefault(entry.getKey(), new Tally()),
                        nowMillis))
                .toList();
        boolean provisional = run.rows().stream().anyMatch(row -> isJustQueued(row.view(), nowMillis));
        return new Progress(
                sum(states),
                Texts.byWord(states),
                names,
                byName.size(),
                waits(run, polls, nowMillis),
                firstFailure,
                provisional);
    }

    private static boolean isJustQueued(StepView step, long nowMillis) {
        return step.state() == State.QUEUED && nowMillis - step.sinceMillis() < SURELY_QUEUED_MILLIS;
    }

    static Optional<Row> firstFailed(StepSnapshot run) {
        return run.rows().stream()
                .filter(row -> row.view().state() == State.FAILED)
                .min(Comparator.comparingLong(row -> row.view().sinceMillis()));
    }

    /** A note for a list, about the waits that do not end by themselves at once. May be empty. */
    static String describeWaits(StepSnapshot run) {
        return waits(run, poll -> new Poll.Json(poll.workflow(), poll.checks(), Optional.empty()), Long.MIN_VALUE / 2)
                .stream()
                .map(wait -> switch (wait.awaited()) {
                    case "timer" ->
                        wait.loop()
                                .map(loop -> "waits for the next round of step " + StepPaths.label(loop))
                                .orElse("sleeps in step " + wait.name());
                    case "run" -> "waits for " + Poll.awaited(wait.poll().flatMap(Poll.Json::workflow));
                    case "retry" -> "waits to retry step " + wait.name();
                    default ->
                        "waits for " + wait.awaited() + " " + wait.detail().orElse("")
                                + wait.question()
                                        .map(text -> ": " + ShortText.of(text, MAX_QUESTION_CHARS))
                                        .orElse("");
                })
                .distinct()
                .limit(3)
                .collect(Collectors.joining("; "));
    }

    private static Map<String, Tally> tallies(StepSnapshot run) {
        var all = new HashMap<String, Tally>();
        for (Row row : run.rows()) {
            StepView step = row.view();
            Tally tally = all.computeIfAbsent(row.step().name(), _ -> new Tally());
            if (tally.firstPath.isEmpty()) tally.firstPath = row.step().path();
            if (row.mark().isPresent()) tally.marked.add(row);
            else if (step.state() == State.SUCCEEDED) {
                tally.succeeded++;
                tally.succeededMillis += Math.max(0, step.sinceMillis() - step.startedMillis());
            }
            if (row.step().history().began().generation() < run.facts().generation()) continue;
            tally.firstMillis = Math.min(tally.firstMillis, step.startedMillis());
            if (step.state().hasEnded()) tally.ended++;
        }
        return all;
    }

    private static OfName ofName(
            StepSnapshot run,
            Optional<Map<String, Integer>> answers,
            Map.Entry<String, Map<State, Integer>> named,
            Tally tally,
            long nowMillis) {
        Map<State, Integer> states = named.getValue();
        RunSummary.State state = run.facts().run().state();
        int expected = Math.max(sum(states), state == RunSummary.State.SUCCEEDED ? 0 : items(run, tally.firstPath));
        int left = expected
                - states.entrySet().stream()
                        .filter(count -> count.getKey().hasEnded())
                        .mapToInt(Map.Entry::getValue)
                        .sum();
        boolean canEstimate = state == RunSummary.State.RUNNING && left > 0 && tally.ended >= LEAST_SAMPLES;
        return new OfName(
                named.getKey(),
                Texts.byWord(states),
                answers,
                StepSnapshot.marks(tally.marked),
                expected,
                tally.succeeded == 0 ? OptionalLong.empty() : OptionalLong.of(tally.succeededMillis / tally.succeeded),
                canEstimate
                        ? OptionalLong.of(Math.max(0, nowMillis - tally.firstMillis) * left / tally.ended)
                        : OptionalLong.empty());
    }

    /** The number of items of the map that has the step directly within it; 0 if there is none. */
    private static int items(StepSnapshot run, String path) {
        int item = path.lastIndexOf('[');
        boolean isDirect =
                item > 0 && path.lastIndexOf('/') == path.lastIndexOf(']') + 1 && path.indexOf('!', item) < 0;
        return isDirect ? run.items().getOrDefault(StepPaths.label(path.substring(0, item)), 0) : 0;
    }

    private static List<Wait> waits(StepSnapshot run, Function<Poll, Poll.Json> polls, long nowMillis) {
        if (run.facts().run().isOrphaned()) return List.of();
        var alike = new LinkedHashMap<List<String>, List<Row>>();
        for (Row row : run.rows()) {
            StepView step = row.view();
            boolean isQueued = step.state() == State.QUEUED && !isJustQueued(step, nowMillis);
            if (isQueued || step.state() == State.WAITING || step.state() == State.RETRYING)
                alike.computeIfAbsent(List.of(awaited(row), row.step().name()), _ -> new ArrayList<>())
                        .add(row);
        }
        Comparator<Row> longestFirst =
                Comparator.comparingLong(row -> row.view().sinceMillis());
        return alike.values().stream()
                .map(rows -> Map.entry(Collections.min(rows, longestFirst), rows.size()))
                .sorted(Map.Entry.comparingByKey(longestFirst))
                .limit(MOST_WAITS)
                .map(longest -> wait(longest.getKey(), longest.getValue(), run.signalNotes(), polls))
                .toList();
    }

    private static String awaited(Row row) {
        StepKind kind = row.step().history().kind();
        return switch (row.view().state()) {
            case QUEUED -> "resources";
            case RETRYING -> "retry";
            default -> row.poll().isPresent() ? "run" : kind == StepKind.SLEEP ? "timer" : Texts.word(kind);
        };
    }

    /** @param steps the number of steps that wait like this one */
    private static Wait wait(Row row, int steps, Map<String, String> signalNotes, Function<Poll, Poll.Json> polls) {
        StepView step = row.view();
        StepKind kind = row.step().history().kind();
        String detail = row.step().history().last() instanceof RunEvent.Failed failed
                ? failed.failure().message()
                : kind == StepKind.SIGNAL || kind == StepKind.POOL
                        ? row.step().history().began().step().detail()
                        : "";
        return new Wait(
                awaited(row),
                Texts.unlessEmpty(detail),
                row.step().name(),
                step.path(),
                steps,
                Instant.ofEpochMilli(step.sinceMillis()),
                row.dueAt(),
                step.attempts(),
                row.step().attemptLimit(),
                Optional.ofNullable(signalNotes.get(StepPaths.signalQuestion(step.path()))),
                Optional.ofNullable(signalNotes.get(StepPaths.signalType(step.path())))
                        .flatMap(JsonCheck::parse)
                        .map(JsonCheck::form),
                StepPaths.pausedLoop(step.path()),
                row.poll().map(polls));
    }

    private static int sum(Map<State, Integer> states) {
        return states.values().stream().mapToInt(count -> count).sum();
    }
}
