package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Paging;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.runs.IndexedStep.Attempt;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Shows when the steps of one retry of a run were queued, ran and waited. */
final class Timeline {
    /** A name with more steps is folded into one row. */
    private static final int MOST_UNFOLDED = 12;

    private static final int PARTS = 120;

    record Json(
            int retry,
            Instant startedAt,
            long lengthMillis,
            List<TimeAxis.Break> breaks,
            Optional<String> ongoing,
            List<Row> items,
            long total,
            Optional<String> nextCursor) {}

    record Row(
            String title,
            int steps,
            Optional<String> mark,
            Optional<List<Span>> spans,
            Optional<Map<String, Object>> load) {}

    record Span(String phase, long fromMillis, long toMillis, long durationMillis, boolean failed, boolean open) {}

    private final int retry;
    /** Whether the axis ends at the present time. */
    private final boolean isLive;

    private final List<IndexedStep> steps = new ArrayList<>();
    private final TimeAxis axis;
    private long fromMillis = Long.MAX_VALUE;
    private long toMillis = Long.MIN_VALUE;

    private Timeline(StepSnapshot run, int retry, long nowMillis) {
        this.retry = retry;
        run.discarded().stream()
                .filter(step -> step.history().kind() != StepKind.VALUE
                        && !step.history().kind().isGuard())
                .forEach(this::add);
        run.rows().forEach(row -> add(row.step()));
        if (retry < run.facts().generation()) steps.sort(Comparator.comparingLong(this::firstMillis));
        boolean isLatest =
                retry == run.facts().generation() && !run.facts().run().isOrphaned();
        isLive = isLatest && !run.summary().state().hasEnded();
        if (isLatest)
            toMillis = Math.max(toMillis, isLive ? nowMillis : run.summary().changedMillis());
        if (steps.isEmpty()) {
            fromMillis = run.summary().identity().startedMillis();
            toMillis = fromMillis;
        }
        axis = axis();
    }

    private TimeAxis axis() {
        LongStream.Builder starts = LongStream.builder();
        LongStream.Builder ends = LongStream.builder();
        for (IndexedStep step : steps)
            for (Attempt attempt : step.attempts()) {
                RunEvent.Began began = attempt.began();
                if (began.generation() != retry || !began.step().kind().runsOnHost()) continue;
                starts.add(began.atMillis());
                ends.add(Math.clamp(attempt.endedMillis(), began.atMillis(), toMillis));
            }
        return new TimeAxis(
                fromMillis, toMillis, starts.build().toArray(), ends.build().toArray());
    }

    /** @param name only the steps at or within this name, none of them folded */
    static Json of(StepSnapshot run, int retry, Optional<String> name, Paging paging, long nowMillis) {
        var timeline = new Timeline(run, retry, nowMillis);
        Page<Row> page = name.isPresent() ? timeline.unfolded(name.get(), paging) : timeline.folded(paging);
        return new Json(
                retry,
                Instant.ofEpochMilli(timeline.fromMillis),
                timeline.lengthMillis(),
                timeline.axis.breaks(),
                timeline.ongoing(),
                page.items(),
                page.total(),
                page.nextCursor());
    }

    /** Whether tasks, or only waits, are still open at the end of the axis. */
    private Optional<String> ongoing() {
        if (!isLive || steps.isEmpty()) return Optional.empty();
        boolean hasTask = steps.stream()
                .anyMatch(step -> step.history().kind().runsOnHost()
                        && !step.attempts().getLast().hasEnded());
        return Optional.of(hasTask ? "tasks" : "waits");
    }

    private void add(IndexedStep step) {
        boolean belongs = false;
        for (Attempt attempt : step.attempts()) {
            if (attempt.began().generation() != retry) continue;
            belongs = true;
            fromMillis = Math.min(fromMillis, attempt.began().atMillis());
            toMillis = Math.max(toMillis, attempt.began().atMillis());
            if (attempt.runningMillis() != IndexedStep.NEVER) toMillis = Math.max(toMillis, attempt.runningMillis());
            if (attempt.hasEnded()) toMillis = Math.max(toMillis, attempt.endedMillis());
        }
        if (belongs) steps.add(step);
    }

    private long firstMillis(IndexedStep step) {
        for (Attempt attempt : step.attempts())
            if (attempt.began().generation() == retry) return attempt.began().atMillis();
        return fromMillis;
    }

    private long lengthMillis() {
        return Math.max(1, axis.position(toMillis));
    }

    private Page<Row> unfolded(String name, Paging paging) {
        List<IndexedStep> found = steps.stream()
                .filter(step -> StepPaths.isWithin(step.name(), name))
                .toList();
        return Page.of(found, paging).map(this::row);
    }

    private Page<Row> folded(Paging paging) {
        var byName = new HashMap<String, List<IndexedStep>>();
        for (IndexedStep step : steps)
            byName.computeIfAbsent(step.name(), _ -> new ArrayList<>()).add(step);
        var rows = new ArrayList<List<IndexedStep>>();
        var folded = new HashSet<String>();
        for (IndexedStep step : steps) {
            List<IndexedStep> alike = byName.get(step.name());
            if (alike.size() <= MOST_UNFOLDED) rows.add(List.of(step));
            else if (folded.add(step.name())) rows.add(alike);
        }
        return Page.of(rows, paging).map(alike -> alike.size() == 1 ? row(alike.getFirst()) : load(alike));
    }

    private Row row(IndexedStep step) {
        String path = step.history().kind() == StepKind.POOL ? StepPaths.owner(step.path()) : step.path();
        return new Row(
                path,
                1,
                step.history()
                        .began()
                        .step()
                        .mark()
                        .filter(_ -> step.history().began().generation() == retry)
                        .map(Texts::word),
                Optional.of(spans(step)),
                Optional.empty());
    }

    private List<Span> spans(IndexedStep step) {
        var spans = new ArrayList<Span>(2);
        long lastEnd = IndexedStep.NEVER;
        for (Attempt attempt : step.attempts()) {
            if (attempt.began().generation() != retry) continue;
            long began = attempt.began().atMillis();
            if (lastEnd < began && attempt.began().attempt() > 1) spans.add(span("waiting", lastEnd, began, false));
            lastEnd = attempt.endedMillis();
            if (!attempt.began().step().kind().runsOnHost()) {
                spans.add(span("waiting", began, lastEnd, attempt.failed()));
            } else if (attempt.runningMillis() == IndexedStep.NEVER) {
                spans.add(span(attempt.hasEnded() ? "brief" : "queued", began, lastEnd, attempt.failed()));
            } else {
                spans.add(span("queued", began, attempt.runningMillis(), false));
                spans.add(span("running", attempt.runningMillis(), lastEnd, attempt.failed()));
            }
        }
        boolean awaitsRetry = step.history().last() instanceof RunEvent.Failed
                && !step.history().hasEnded();
        if (awaitsRetry && step.history().began().generation() == retry)
            spans.add(span("waiting", lastEnd, IndexedStep.NEVER, false));
        return spans;
    }

    /** Times are cut to the timeline, because open spans have no end and the clock may have jumped. */
    private Span span(String phase, long beginMillis, long endMillis, boolean failed) {
        long from = Math.clamp(beginMillis, fromMillis, toMillis);
        long to = Math.clamp(endMillis, from, toMillis);
        return new Span(
                phase,
                axis.position(from),
                axis.position(to),
                to - from,
                failed,
                isLive && endMillis == IndexedStep.NEVER);
    }

    private Row load(List<IndexedStep> alike) {
        var phases = new HashMap<String, double[]>();
        for (String phase : List.of("queued", "running", "brief", "waiting")) phases.put(phase, new double[PARTS]);
        int[] failed = new int[PARTS];
        var open = new HashMap<String, Integer>();
        double partMillis = (double) lengthMillis() / PARTS;
        for (IndexedStep step : alike)
            for (Span span : spans(step)) {
                double from = span.fromMillis() / partMillis;
                double to = span.toMillis() / partMillis;
                double[] parts = phases.get(span.phase());
                for (int part = (int) from; part < Math.min(to, PARTS); part++)
                    parts[part] += Math.min(to, part + 1) - Math.max(from, part);
                if (span.open()) open.merge(span.phase(), 1, Integer::sum);
                if (span.failed()) failed[Math.min((int) to, PARTS - 1)]++;
            }
        var load = new HashMap<String, Object>(Map.of("failed", failed, "open", open));
        phases.forEach((phase, parts) -> load.put(
                phase,
                Arrays.stream(parts)
                        .map(mean -> Math.ceil(mean * 100 - 1e-6) / 100 + 0.0)
                        .toArray()));
        return new Row(alike.getFirst().name(), alike.size(), Optional.empty(), Optional.empty(), Optional.of(load));
    }
}
