package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Paging;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.RunView;
import io.mobula.run.view.StepView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Makes the grid of a workflow: a column for each run, with a cell for each name of a step. Thread safety: any thread. */
final class RunGrid {
    /** A page has the runs of this many days, and at least as many runs. */
    private static final int MONTH_DAYS = 31;

    private static final int MAX_NAMES = 200;
    private static final int MAX_KNOWN_COLUMNS = 1_000;
    /** After this time, a request reads no further ended run. The next request continues. */
    private static final Duration READING_TIME = Duration.ofMillis(120);

    /**
     * The steps of one name in one run.
     *
     * @param path the first step that has failed, or the only one
     * @param durationMillis from the first start to the last end, once all have ended
     */
    record Cell(
            String name,
            Map<String, Integer> states,
            Optional<Map<String, Integer>> answers,
            Optional<Map<String, Integer>> marks,
            Optional<String> path,
            int attempts,
            OptionalLong durationMillis,
            Optional<String> error,
            OptionalLong resultBytes) {}

    record Cells(List<Cell> cells, int nameCount, long idleMillis) {}

    /** @param steps empty if the request had no time left to read them */
    record Column(RunLists.RunJson run, Optional<Cells> steps) {}

    private record Key(RunSummary run, StepForm form) {}

    /** A retry changes the summary, so the cells of an ended run are valid for as long as their key. */
    private final RecentValues<Key, Cells> ofEndedRuns = new RecentValues<>(MAX_KNOWN_COLUMNS);

    Page<Column> page(RunReader reader, String workflow, Paging paging, StepForm form) {
        long endNanos = System.nanoTime() + READING_TIME.toNanos();
        var lists = new RunLists(reader);
        Page<RunSummary> runs = month(reader.all(), workflow, paging);
        // One run is read in any case, so that repeated requests complete the grid also on a slow server.
        Optional<RunSummary> firstUnread = runs.items().stream()
                .filter(run -> run.state().hasEnded()
                        && ofEndedRuns.get(new Key(run, form)).isEmpty())
                .findFirst();
        return runs.map(run -> {
            boolean reads =
                    !run.state().hasEnded() || firstUnread.equals(Optional.of(run)) || System.nanoTime() - endNanos < 0;
            return new Column(
                    lists.listed(run),
                    reads ? Optional.of(cells(reader, lists.view(run), form)) : ofEndedRuns.get(new Key(run, form)));
        });
    }

    private static Page<RunSummary> month(List<RunIndex.Row> all, String workflow, Paging paging) {
        List<RunIndex.Row> runs = all.stream()
                .filter(row -> row.summary().identity().workflow().equals(workflow))
                .sorted(Comparator.comparingLong(RunIndex.Row::dateMillis).reversed())
                .toList();
        List<RunIndex.Row> allowed = Page.of(runs, paging).items();
        long inMonth = allowed.stream()
                .filter(row -> allowed.getFirst().dateMillis() - row.dateMillis()
                        < Duration.ofDays(MONTH_DAYS).toMillis())
                .count();
        int limit = (int) Math.min(paging.limit(), Math.max(MONTH_DAYS, inMonth));
        return Page.of(runs, new Paging(limit, paging.cursor())).map(RunIndex.Row::summary);
    }

    Cells cells(RunReader reader, RunView run, StepForm form) {
        var key = new Key(run.summary(), form);
        Cells cells = ofEndedRuns.get(key).orElseGet(() -> count(reader.steps(run, form), reader.approvals()));
        if (run.summary().state().hasEnded()) ofEndedRuns.put(key, cells);
        return cells;
    }

    private static Cells count(StepSnapshot run, Approvals approvals) {
        Map<String, List<StepSnapshot.Row>> rows = run.rows().stream()
                .collect(Collectors.groupingBy(row -> row.step().name()));
        Map<String, Map<StepView.State, Integer>> states = run.statesByName();
        // The condition of a step and the pause before a retry get a cell only if they fail.
        states.entrySet()
                .removeIf(name -> StepPaths.isConditionOrPause(name.getKey())
                        && !name.getValue().containsKey(StepView.State.FAILED));
        return new Cells(
                states.entrySet().stream()
                        .limit(MAX_NAMES)
                        .map(name -> cell(
                                name.getKey(),
                                name.getValue(),
                                rows.getOrDefault(name.getKey(), List.of()),
                                approvals,
                                run.summary().identity().startedMillis()))
                        .toList(),
                states.size(),
                idleMillis(run));
    }

    /** The time between the ends of the run and its retries, which may be days and would dwarf all other runs. */
    private static long idleMillis(StepSnapshot run) {
        if (run.facts().generation() == 0) return 0;
        long started = run.summary().identity().startedMillis();
        var timesByRetry = new TreeMap<Integer, LongSummaryStatistics>();
        IntFunction<LongSummaryStatistics> timesOf =
                retry -> timesByRetry.computeIfAbsent(retry, _ -> new LongSummaryStatistics());
        Stream.concat(run.discarded().stream(), run.rows().stream().map(StepSnapshot.Row::step))
                .flatMap(step -> step.attempts().stream())
                .forEach(attempt -> {
                    LongSummaryStatistics times = timesOf.apply(attempt.began().generation());
                    times.accept(attempt.began().atMillis());
                    if (attempt.hasEnded()) times.accept(attempt.endedMillis());
                });
        if (timesOf.apply(0).getCount() == 0) timesOf.apply(0).accept(started);
        timesOf.apply(run.facts().generation()).accept(run.summary().changedMillis());
        return timesByRetry.values().stream()
                .filter(times -> times.getMax() >= started) // a replay has copies of earlier steps
                .gather(Gatherers.windowSliding(2))
                .mapToLong(pair ->
                        Math.max(0, pair.getLast().getMin() - pair.getFirst().getMax()))
                .sum();
    }

    private static Cell cell(
            String name,
            Map<StepView.State, Integer> states,
            List<StepSnapshot.Row> rows,
            Approvals approvals,
            long startedMillis) {
        Optional<StepSnapshot.Row> shown = rows.stream()
                .filter(row -> rows.size() == 1 || row.view().state() == StepView.State.FAILED)
                .findFirst();
        List<StepView> steps = rows.stream().map(StepSnapshot.Row::view).toList();
        return new Cell(
                name,
                Texts.byWord(states),
                approvals.count(rows),
                StepSnapshot.marks(rows),
                shown.map(row -> row.view().path()),
                rows.stream()
                        .mapToInt(row -> ownAttempts(row.step(), startedMillis))
                        .reduce(1, Math::max),
                duration(steps),
                shown.flatMap(StepSnapshot.Row::error),
                shown.map(StepSnapshot.Row::resultBytes).orElse(OptionalLong.empty()));
    }

    /** Leaves out the attempts that a replay has copied, and marks. */
    private static int ownAttempts(IndexedStep step, long startedMillis) {
        return (int) step.attempts().stream()
                .filter(attempt -> attempt.began().atMillis() >= startedMillis)
                .filter(attempt -> attempt.began().step().mark().isEmpty())
                .count();
    }

    private static OptionalLong duration(List<StepView> steps) {
        if (steps.isEmpty() || !steps.stream().allMatch(step -> step.state().hasEnded())) return OptionalLong.empty();
        long start = steps.stream().mapToLong(StepView::startedMillis).min().orElseThrow();
        long end = steps.stream().mapToLong(StepView::sinceMillis).max().orElseThrow();
        return OptionalLong.of(Math.max(0, end - start));
    }
}
