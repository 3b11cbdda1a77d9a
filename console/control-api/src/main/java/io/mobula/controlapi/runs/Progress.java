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
            Optional<FormField> form) {
        Wait and(Wait other) {
            Wait longer = other.since.isBefore(since) ? other : this;
            return new Wait(
                    awaited,
                    longer.detail,
                    name,
                    longer.step,
                    steps + other.steps,
                    longer.since,
                    longer.dueAt,
                    longer.attempts,
                    longer.attemptLimit,
                    longer.question,
                    longer.form);
        }
    }

    /** The times of the steps of one name. */
    private static final class Times {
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
            Optional<FailureJson> firstFailure,
            long nowMillis) {
        Map<String, Map<State, Integer>> byName = run.statesByName();
        var states = new EnumMap<State, Integer>(State.class);
        byName.values().forEach(counts -> counts.forEach((state, count) -> states.merge(state, count, Integer::sum)));
        Map<String, Times> times = times(run);
        Map<String, List<Row>> signals = run.rows().stream()
                .filter(row -> row.step().history().kind() == StepKind.SIGNAL)
                .collect(Collectors.groupingBy(row -> row.step().name()));
        List<OfName> names = byName.entrySet().stream()
                .limit(MOST_NAMES)
                .map(entry -> ofName(
                        run,
                        answers.apply(signals.getOrDefault(entry.getKey(), List.of())),
                        entry,
                        times.getOrDefault(entry.getKey(), new Times()),
                        nowMillis))
                .toList();
        boolean provisional = run.rows().stream().anyMatch(row -> isJustQueued(row.view(), nowMillis));
        return new Progress(
                sum(states),
                Texts.byWord(states),
                names,
                byName.size(),
                waits(run, nowMillis),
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
        return waits(run, Long.MIN_VALUE / 2).stream()
                .map(wait -> switch (wait.awaited()) {
                    case "timer" -> "sleeps in step " + wait.name();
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

    private static Map<String, Times> times(StepSnapshot run) {
        var all = new HashMap<String, Times>();
        for (Row row : run.rows()) {
            StepView step = row.view();
            Times times = all.computeIfAbsent(row.step().name(), _ -> new Times());
            if (times.firstPath.isEmpty()) times.firstPath = row.step().path();
            if (step.state() == State.SUCCEEDED) {
                times.succeeded++;
                times.succeededMillis += Math.max(0, step.sinceMillis() - step.startedMillis());
            }
            if (row.step().history().began().generation() < run.facts().generation()) continue;
            times.firstMillis = Math.min(times.firstMillis, step.startedMillis());
            if (step.state().hasEnded()) times.ended++;
        }
        return all;
    }

    private static OfName ofName(
            StepSnapshot run,
            Optional<Map<String, Integer>> answers,
            Map.Entry<String, Map<State, Integer>> named,
            Times times,
            long nowMillis) {
        Map<State, Integer> states = named.getValue();
        RunSummary.State state = run.facts().run().state();
        int expected = Math.max(sum(states), state == RunSummary.State.SUCCEEDED ? 0 : items(run, times.firstPath));
        int left = expected
                - states.entrySet().stream()
                        .filter(count -> count.getKey().hasEnded())
                        .mapToInt(Map.Entry::getValue)
                        .sum();
        boolean canEstimate = state == RunSummary.State.RUNNING && left > 0 && times.ended >= LEAST_SAMPLES;
        return new OfName(
                named.getKey(),
                Texts.byWord(states),
                answers,
                expected,
                times.succeeded == 0 ? OptionalLong.empty() : OptionalLong.of(times.succeededMillis / times.succeeded),
                canEstimate
                        ? OptionalLong.of(Math.max(0, nowMillis - times.firstMillis) * left / times.ended)
                        : OptionalLong.empty());
    }

    /** The number of items of the map that has the step directly within it; 0 if there is none. */
    private static int items(StepSnapshot run, String path) {
        int item = path.lastIndexOf('[');
        boolean isDirect =
                item > 0 && path.lastIndexOf('/') == path.lastIndexOf(']') + 1 && path.indexOf('!', item) < 0;
        return isDirect ? run.items().getOrDefault(StepPaths.label(path.substring(0, item)), 0) : 0;
    }

    private static List<Wait> waits(StepSnapshot run, long nowMillis) {
        if (run.facts().run().isOrphaned()) return List.of();
        var forms = new HashMap<String, Optional<FormField>>();
        var waits = new LinkedHashMap<List<String>, Wait>();
        for (Row row : run.rows()) {
            StepView step = row.view();
            boolean isQueued = step.state() == State.QUEUED && !isJustQueued(step, nowMillis);
            if (!isQueued && step.state() != State.WAITING && step.state() != State.RETRYING) continue;
            Wait wait = wait(row, run.signalNotes(), forms);
            waits.merge(List.of(wait.awaited(), wait.name()), wait, Wait::and);
        }
        return waits.values().stream()
                .sorted(Comparator.comparing(Wait::since))
                .limit(MOST_WAITS)
                .toList();
    }

    /** @param forms those that were made so far, by their stored checks; the items of a map share one */
    private static Wait wait(Row row, Map<String, String> signalNotes, Map<String, Optional<FormField>> forms) {
        StepView step = row.view();
        StepKind kind = row.step().history().kind();
        String awaited = switch (step.state()) {
            case QUEUED -> "resources";
            case RETRYING -> "retry";
            default -> kind == StepKind.SLEEP ? "timer" : Texts.word(kind);
        };
        String detail = row.step().history().last() instanceof RunEvent.Failed failed
                ? failed.failure().message()
                : kind == StepKind.SIGNAL || kind == StepKind.POOL
                        ? row.step().history().began().step().detail()
                        : "";
        return new Wait(
                awaited,
                Texts.unlessEmpty(detail),
                row.step().name(),
                step.path(),
                1,
                Instant.ofEpochMilli(step.sinceMillis()),
                row.dueAt(),
                step.attempts(),
                row.step().attemptLimit(),
                Optional.ofNullable(signalNotes.get(StepPaths.signalQuestion(step.path()))),
                Optional.ofNullable(signalNotes.get(StepPaths.signalType(step.path())))
                        .flatMap(check -> forms.computeIfAbsent(
                                check, _ -> JsonCheck.parse(check).map(JsonCheck::form))));
    }

    private static int sum(Map<State, Integer> states) {
        return states.values().stream().mapToInt(count -> count).sum();
    }
}
