package io.mobula.train.progress;

import io.mobula.run.progress.Headline;
import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.Series;
import io.mobula.train.progress.TrainUpdate.Committed;
import io.mobula.train.progress.TrainUpdate.Failed;
import io.mobula.train.progress.TrainUpdate.Points;
import io.mobula.train.progress.TrainUpdate.Reached;
import io.mobula.train.progress.TrainUpdate.Reserving;
import io.mobula.train.progress.TrainUpdate.Resizing;
import io.mobula.train.progress.TrainUpdate.Setup;
import io.mobula.train.progress.TrainUpdate.Started;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The sum of the entries in the progress log of a training run, over all programs that have led it. */
public final class TrainProgress implements ProgressModel<TrainUpdate> {
    public static final String KIND = "train";

    /** Only the newest checkpoints are listed. */
    public static final int MOST_CHECKPOINTS = 50;

    /** Further ranks count for the means, but get no row. */
    public static final int MOST_RANKS = 256;

    private static final int MOST_ATTEMPTS = 50;
    private static final int MOST_POINTS_OF_CURVE = 4_000;
    private static final int HEADLINE_METRICS = 3;

    /** One start of the group of ranks. Without a failure or a resize it runs, has succeeded, or has ended with its program. */
    public record Attempt(
            Reserving reserving,
            Optional<Started> started,
            Optional<Reached> reached,
            Optional<Failed> failed,
            Optional<Resizing> resizing) {}

    private Setup setup = new Setup("", 0, Map.of(), "");
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Committed> checkpoints = new ArrayList<>();
    private final Map<String, Series> curves = new LinkedHashMap<>();

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<String> summary() {
        Headline figures = headline();
        var lines = new ArrayList<>(List.of(
                "Step " + figures.done() + " with " + figures.size() + (figures.size() == 1 ? " rank" : " ranks")
                        + (figures.metrics().isEmpty() ? "" : ": " + figures.metrics())));
        if (!checkpoints.isEmpty())
            lines.add("Newest checkpoint: step " + checkpoints.getLast().step());
        return lines;
    }

    /** An attempt is named by its start, because the log has neither all attempts nor their numbers. */
    @Override
    public List<Line> log() {
        List<Line> lines = new ArrayList<>();
        for (Attempt attempt : attempts) {
            String name = "attempt at " + Instant.ofEpochMilli(attempt.reserving.atMillis());
            attempt.started.ifPresent(started -> lines.add(new Line(
                    name,
                    false,
                    "began at step " + started.fromStep() + " on "
                            + String.join(", ", new LinkedHashSet<>(started.nodes())))));
            attempt.reached.ifPresent(reached -> lines.add(new Line(
                    name,
                    false,
                    "reached step " + reached.step() + ": "
                            + reached.ranks().getFirst().metrics())));
            attempt.resizing.ifPresent(
                    resizing -> lines.add(new Line(name, false, "ended for a new group: " + resizing.reason())));
            attempt.failed.ifPresent(failed ->
                    lines.add(new Line(name, true, ("failed: " + failed.cause() + "\n" + failed.stack()).strip())));
        }
        return lines;
    }

    @Override
    public Class<TrainUpdate> entryType() {
        return TrainUpdate.class;
    }

    @Override
    public void add(TrainUpdate update) {
        switch (update) {
            case Setup next -> setup = next;
            case Reserving reserving -> {
                // The first attempt stays, because its failure is often the cause of the others.
                if (attempts.size() == MOST_ATTEMPTS) attempts.remove(1);
                attempts.add(
                        new Attempt(reserving, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()));
            }
            case Points(String metric, Series points) -> {
                if (curves.size() < PlainValues.MOST_METRICS) curves.putIfAbsent(metric, new Series());
                if (curves.containsKey(metric)) curves.get(metric).addAll(points);
            }
            case Committed commit -> {
                if (checkpoints.size() == MOST_CHECKPOINTS) checkpoints.removeFirst();
                checkpoints.add(commit);
            }
            case Started _, Reached _, Failed _, Resizing _ -> {
                if (!attempts.isEmpty()) attempts.add(advance(attempts.removeLast(), update));
            }
        }
        if (update instanceof Started started) {
            curves.values().forEach(curve -> curve.removeAfter(started.fromStep()));
            checkpoints.removeIf(commit -> commit.step() > started.fromStep());
        }
    }

    private static Attempt advance(Attempt attempt, TrainUpdate update) {
        return new Attempt(
                attempt.reserving,
                update instanceof Started started ? Optional.of(started) : attempt.started,
                update instanceof Reached reached ? Optional.of(reached) : attempt.reached,
                update instanceof Failed failed ? Optional.of(failed) : attempt.failed,
                update instanceof Resizing resizing ? Optional.of(resizing) : attempt.resizing);
    }

    @Override
    public List<TrainUpdate> compact() {
        List<TrainUpdate> updates = new ArrayList<>(List.of(setup));
        for (Attempt attempt : attempts) {
            updates.add(attempt.reserving);
            attempt.started.ifPresent(updates::add);
            attempt.reached.ifPresent(updates::add);
            attempt.failed.ifPresent(updates::add);
            attempt.resizing.ifPresent(updates::add);
        }
        updates.addAll(checkpoints);
        curves.replaceAll((_, curve) -> curve.thinned(MOST_POINTS_OF_CURVE));
        curves.forEach((metric, curve) -> updates.add(new Points(metric, curve)));
        return updates;
    }

    @Override
    public Headline headline() {
        Map<String, Object> metrics = new LinkedHashMap<>();
        newest().ifPresent(reached -> reached.ranks().getFirst().metrics().entrySet().stream()
                .limit(HEADLINE_METRICS)
                .forEach(metric -> metrics.put(metric.getKey(), metric.getValue())));
        return new Headline(newest().map(Reached::step).orElse(0L), ranks(), metrics);
    }

    /** The size of the last group that has started its loops; before that, the size that the run asks for. */
    public int ranks() {
        return attempts.reversed().stream()
                .flatMap(attempt -> attempt.started.stream())
                .findFirst()
                .map(started -> started.nodes().size())
                .orElse(setup.ranks());
    }

    /** The last step that was reported, in any attempt. */
    public Optional<Reached> newest() {
        return attempts.reversed().stream()
                .flatMap(attempt -> attempt.reached.stream())
                .findFirst();
    }

    public Setup setup() {
        return setup;
    }

    /** The first attempt and the newest ones, in their order. */
    public List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    public List<Committed> checkpoints() {
        return List.copyOf(checkpoints);
    }

    /** The curves by metric. The caller must not change them. */
    public Map<String, Series> curves() {
        return Collections.unmodifiableMap(curves);
    }
}
