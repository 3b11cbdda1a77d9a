package io.mobula.controlapi.runs;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows the feed for the {@link WorkflowEnds} of all workflows. The feed keeps the latest ends when the runs are deleted.
 *
 * <p>A success is left out if a run for a later day has ended before it. Otherwise a backfill or the retry of an old run would
 * hide that the present run has failed.
 *
 * <p>Thread safety: any thread.
 */
final class EndIndex {
    /** The shortest day, when the clocks change. */
    private static final long DAY_MILLIS = Duration.ofHours(23).toMillis();

    private record End(State state, long scheduledMillis, long endedMillis) {}

    private static final class Totals {
        final Map<State, Long> counts = new EnumMap<>(State.class);
        long successMillis;
        long failureMillis;
        long latestScheduledMillis = Long.MIN_VALUE;

        void add(End end) {
            if (end.state == State.FAILED) failureMillis = Math.max(failureMillis, end.endedMillis);
            else if (end.scheduledMillis + DAY_MILLIS > latestScheduledMillis)
                successMillis = Math.max(successMillis, end.endedMillis);
            latestScheduledMillis = Math.max(latestScheduledMillis, end.scheduledMillis);
        }
    }

    private final RunFeed feed;
    private final long countsFromMillis;
    private final Predicate<RunSummary> isChosenSlice;
    private final Map<String, Totals> totals = new HashMap<>();
    private long cursor = Journal.ABSENT;

    /** @param isChosenSlice may be slow, so it is asked only for the newest successes */
    EndIndex(RecordJournal journal, long countsFromMillis, Predicate<RunSummary> isChosenSlice) {
        this.feed = new RunFeed(journal);
        this.countsFromMillis = countsFromMillis;
        this.isChosenSlice = isChosenSlice;
    }

    synchronized Map<String, WorkflowEnds> current() {
        RunFeed.Page page = feed.after(cursor, Optional.empty());
        // Read first, so that a failed read counts nothing twice.
        Map<String, List<End>> ends = endsIn(page);
        ends.forEach((workflow, its) -> its.forEach(totalsOf(workflow)::add));
        for (RunFeed.Event event : page.events())
            if (event.isEnd() && event.run().changedMillis() >= countsFromMillis)
                totalsOf(event.run().identity().workflow())
                        .counts
                        .merge(event.run().state(), 1L, Long::sum);
        cursor = page.cursor();
        var all = new HashMap<String, WorkflowEnds>();
        totals.forEach((workflow, its) ->
                all.put(workflow, new WorkflowEnds(Map.copyOf(its.counts), its.successMillis, its.failureMillis)));
        return all;
    }

    private Totals totalsOf(String workflow) {
        return totals.computeIfAbsent(workflow, _ -> new Totals());
    }

    /** The successes and failures that matter for each workflow, the oldest first. */
    private Map<String, List<End>> endsIn(RunFeed.Page page) {
        Map<String, List<RunSummary>> runs = page.events().stream()
                .map(RunFeed.Event::run)
                .filter(run -> run.state() == State.SUCCEEDED || run.state() == State.FAILED)
                .sorted(Comparator.comparingLong(RunSummary::changedMillis))
                .collect(Collectors.groupingBy(run -> run.identity().workflow()));
        var ends = new HashMap<String, List<End>>();
        runs.forEach((workflow, its) -> ends.put(workflow, newest(its)));
        for (RunFeed.Dropped end : page.dropped()) {
            boolean isKnown = end.transaction() <= cursor
                    || runs.getOrDefault(end.workflow(), List.of()).stream()
                            .anyMatch(run -> run.state() == end.state() && run.changedMillis() == end.endedMillis());
            if (isKnown || end.state() == State.CANCELLED) continue;
            // Its scheduled time is lost. A failure must not outdate the retry of its own run.
            long scheduledMillis = end.state() == State.SUCCEEDED ? end.endedMillis() : Long.MIN_VALUE;
            ends.computeIfAbsent(end.workflow(), _ -> new ArrayList<>())
                    .addFirst(new End(end.state(), scheduledMillis, end.endedMillis()));
        }
        return ends;
    }

    /**
     * Each scheduled time costs a read. A success that ended less than a day after its scheduled time always counts, so the
     * times of the runs before it are not read.
     */
    private List<End> newest(List<RunSummary> oldestFirst) {
        var ends = new ArrayList<End>();
        boolean isSettled = false;
        for (RunSummary run : oldestFirst.reversed()) {
            boolean hasFailed = run.state() == State.FAILED;
            if (!hasFailed && (isSettled || isChosenSlice.test(run))) continue;
            var end = new End(run.state(), isSettled ? Long.MIN_VALUE : scheduledMillis(run), run.changedMillis());
            ends.add(end);
            isSettled |= !hasFailed && end.scheduledMillis + DAY_MILLIS > end.endedMillis;
        }
        return ends.reversed();
    }

    /** A time in the future counts as the run's start, because it would outdate all other runs. */
    private long scheduledMillis(RunSummary run) {
        long startedMillis = run.identity().startedMillis();
        return new RunFeed(feed.journal().monotonic())
                .start(run.id())
                .map(start -> Math.min(start.scheduledForMillis(), startedMillis))
                .orElse(startedMillis);
    }
}
