package io.mobula.train;

import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.progress.Series;
import io.mobula.train.group.TrainSettings;
import io.mobula.train.progress.TimeShares;
import io.mobula.train.progress.TrainProgress;
import io.mobula.train.progress.TrainUpdate;
import io.mobula.workflow.StepContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Collects the events of a training run for its progress log. The thread of the run only queues them; the recorder's
 * thread reads the metrics.
 */
final class TrainRecording implements ProgressSource<TrainUpdate> {
    /** When the queue is full, every other step leaves it, and all but the newest checkpoints. */
    static final int MOST_QUEUED = 2_000;

    private record Step(long atMillis, Report report, List<TimeShares> times) {}

    /** Steps and updates, in their order. Guarded by this. */
    private List<Object> queue = new ArrayList<>();

    private final String name;

    TrainRecording(String name, TrainSettings settings, Trainer.Mode mode) {
        this.name = name;
        Map<String, Object> options = new LinkedHashMap<>();
        if (settings.size().isElastic()) options.put("elastic", settings.size().text());
        options.put("resources", PlainValues.resources(settings.each()));
        options.put("strategy", settings.strategy().name().toLowerCase(Locale.ROOT));
        options.put("restarts allowed", (long) settings.retry().times());
        options.put(
                "checkpoints",
                settings.checkpoints()
                        .map(policy -> "in the folder " + policy.folder().toAbsolutePath())
                        .orElse(mode == Trainer.Mode.PLAIN ? "the newest, in memory" : "the newest, with the run"));
        String parent = mode == Trainer.Mode.DETACHED
                ? ""
                : StepContext.find().map(StepContext::run).orElse("");
        queue.add(
                new TrainUpdate.Setup(PlainValues.message(name), settings.size().fewest(), options, parent));
    }

    void add(TrainUpdate update) {
        enqueue(update);
    }

    /** @param times those of the ranks, in their order */
    void add(Report report, List<TimeShares> times) {
        enqueue(new Step(System.currentTimeMillis(), report, times));
    }

    private synchronized void enqueue(Object item) {
        if (queue.size() >= MOST_QUEUED) queue = thinned(queue);
        if (queue.size() < MOST_QUEUED) queue.add(item);
    }

    private static List<Object> thinned(List<Object> items) {
        List<Object> newestFirst = new ArrayList<>();
        int steps = 0;
        int commits = 0;
        for (Object item : items.reversed()) {
            if (item instanceof Step && steps++ % 2 == 1) continue;
            if (item instanceof TrainUpdate.Committed && commits++ >= TrainProgress.MOST_CHECKPOINTS) continue;
            newestFirst.add(item);
        }
        return new ArrayList<>(newestFirst.reversed());
    }

    private synchronized List<Object> take() {
        List<Object> taken = queue;
        queue = new ArrayList<>();
        return taken;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ProgressModel<TrainUpdate> newModel() {
        return new TrainProgress();
    }

    @Override
    public List<TrainUpdate> changes() {
        List<TrainUpdate> updates = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (Object item : take()) {
            if (item instanceof Step step) steps.add(step);
            else {
                if (!(item instanceof TrainUpdate.Committed)) moveSteps(steps, updates);
                updates.add((TrainUpdate) item);
            }
        }
        moveSteps(steps, updates);
        return updates;
    }

    /** Replaces consecutive steps of one attempt by the points of their metrics and the rows of the last step. */
    private static void moveSteps(List<Step> steps, List<TrainUpdate> updates) {
        if (steps.isEmpty()) return;
        Map<String, Series> points = new LinkedHashMap<>();
        for (Step step : steps)
            means(step.report)
                    .forEach((metric, values) -> points.computeIfAbsent(metric, _ -> new Series())
                            .add(step.report.step(), values.getAverage()));
        points.forEach((metric, added) -> updates.add(new TrainUpdate.Points(metric, added)));
        Step last = steps.getLast();
        List<TrainUpdate.Rank> ranks = IntStream.range(0, Math.min(TrainProgress.MOST_RANKS, last.times.size()))
                .mapToObj(
                        rank -> new TrainUpdate.Rank(plain(last.report.metrics().get(rank)), last.times.get(rank)))
                .toList();
        updates.add(new TrainUpdate.Reached(last.atMillis, last.report.step(), ranks));
        steps.clear();
    }

    private static Map<String, Object> plain(Record metrics) {
        return PlainValues.metrics(metrics instanceof Metrics named ? named.values() : metrics);
    }

    private static Map<String, DoubleSummaryStatistics> means(Report report) {
        Map<String, DoubleSummaryStatistics> means = new LinkedHashMap<>();
        for (Record ofRank : report.metrics())
            plain(ofRank).forEach((metric, value) -> {
                if (value instanceof Number number)
                    means.computeIfAbsent(metric, _ -> new DoubleSummaryStatistics())
                            .accept(number.doubleValue());
            });
        return means;
    }
}
