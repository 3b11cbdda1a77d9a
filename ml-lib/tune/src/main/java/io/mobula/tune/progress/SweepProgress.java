package io.mobula.tune.progress;

import io.mobula.run.log.RunData;
import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.Series;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.progress.SweepUpdate.FirstFailure;
import io.mobula.tune.progress.SweepUpdate.Setup;
import io.mobula.tune.progress.SweepUpdate.Totals;
import io.mobula.tune.progress.SweepUpdate.TrialChanged;
import io.mobula.tune.rank.Contender;
import io.mobula.tune.rank.TrialOrder;
import io.mobula.tune.state.TrialFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The sum of the entries in the progress log of a sweep. */
public final class SweepProgress implements ProgressModel<SweepUpdate> {
    public static final String KIND = "sweep";

    /** The points of all curves together after {@link #compact}, unless that leaves a curve fewer than four. */
    static final int MOST_POINTS = 300_000;

    private static final int MOST_POINTS_OF_CURVE = 2_000;
    private static final Totals NO_TOTALS = new Totals(Map.of(), 0, 0, List.of());

    private Setup setup = new Setup("", "", true, 0, List.of(), Map.of(), "");
    private Totals totals = NO_TOTALS;
    private Optional<FirstFailure> firstFailure = Optional.empty();
    private final SortedMap<Integer, TrialRow> rows = new TreeMap<>();
    private final Map<Integer, Map<String, Series>> curves = new HashMap<>();
    private final Set<String> curveNames = new LinkedHashSet<>();

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<String> summary() {
        String counts = totals.counts().entrySet().stream()
                .map(count -> count.getValue() + " " + word(count.getKey()))
                .collect(Collectors.joining(", "));
        var lines = new ArrayList<>(
                List.of(totals.ended() + " of " + plannedTrials() + " trials have ended; last recorded: " + counts));
        best().ifPresent(row -> lines.add(
                "Best: " + row.id() + " with " + setup.objective() + " " + rankingValue(row) + " and " + row.config()));
        firstFailure().ifPresent(failure -> lines.add("First failure: " + failure.trial() + ": " + failure.cause()));
        return lines;
    }

    @Override
    public List<Path> copyFiles(RunData run, Path folder) throws IOException {
        var files = new TrialFiles(run);
        var copied = new ArrayList<Path>();
        for (TrialRow row : rows.values())
            copied.addAll(TrialFiles.copy(run, files.of(row.number()), folder.resolve(row.id())));
        return copied;
    }

    @Override
    public List<Line> log() {
        List<Line> lines = new ArrayList<>();
        for (TrialRow row : rows.values()) {
            var text = new StringBuilder(word(row.status()) + " at iteration " + row.iterations());
            if (row.attempts() > 1) text.append(" in attempt ").append(row.attempts());
            if (!row.nodes().isEmpty()) text.append(" on ").append(row.nodes().getLast());
            if (row.value().isPresent()) text.append(", ").append(value(row));
            text.append(", ").append(row.config());
            if (!row.cause().isEmpty()) text.append(": ").append(row.cause());
            firstFailure
                    .filter(failure ->
                            failure.trial().equals(row.id()) && !failure.stack().isEmpty())
                    .ifPresent(failure -> text.append('\n').append(failure.stack()));
            lines.add(new Line(row.id(), row.stage() == TrialRow.Stage.FAILED, text.toString()));
        }
        return lines;
    }

    private String value(TrialRow row) {
        return setup.objective() + " " + row.value().orElseThrow();
    }

    /** The mean over the repeats of the row's configuration that count. */
    private double rankingValue(TrialRow row) {
        int first = row.number() / repeats() * repeats();
        return IntStream.range(first, first + repeats())
                .mapToObj(number -> rows.get(number))
                .filter(other -> other != null && other.counts())
                .mapToDouble(other -> other.value().orElseThrow())
                .average()
                .orElseThrow();
    }

    private static String word(String status) {
        return status.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @Override
    public Class<SweepUpdate> entryType() {
        return SweepUpdate.class;
    }

    @Override
    public void add(SweepUpdate update) {
        switch (update) {
            case Setup next -> {
                setup = next;
                totals = NO_TOTALS;
                firstFailure = Optional.empty();
                rows.clear();
                curves.clear();
                curveNames.clear();
            }
            case TrialChanged(TrialRow row, Map<String, Series> points) -> {
                rows.put(row.number(), row);
                Map<String, Series> ofTrial = curves.computeIfAbsent(row.number(), _ -> new LinkedHashMap<>());
                points.forEach((metric, added) ->
                        ofTrial.computeIfAbsent(metric, _ -> new Series()).addAll(added));
                curveNames.addAll(points.keySet());
            }
            case Totals next -> totals = next;
            case FirstFailure failure -> firstFailure = Optional.of(failure);
        }
    }

    @Override
    public List<SweepUpdate> compact() {
        List<Series> all = curves.values().stream()
                .flatMap(ofTrial -> ofTrial.values().stream())
                .toList();
        int most = MOST_POINTS_OF_CURVE;
        while (most > 4 && points(all, most) > MOST_POINTS) most = Math.max(4, most * 3 / 4);
        List<SweepUpdate> entries = new ArrayList<>(List.of(setup, totals));
        firstFailure.ifPresent(entries::add);
        for (TrialRow row : rows.values()) {
            Map<String, Series> ofTrial = Objects.requireNonNull(curves.get(row.number()));
            for (var curve : ofTrial.entrySet()) curve.setValue(curve.getValue().thinned(most));
            entries.add(new TrialChanged(row, ofTrial));
        }
        return entries;
    }

    private static long points(List<Series> all, int mostOfCurve) {
        return all.stream()
                .mapToLong(curve -> Math.min(curve.size(), mostOfCurve))
                .sum();
    }

    @Override
    public Headline headline() {
        return new Headline(
                totals.ended(),
                plannedTrials(),
                best().map(row -> Map.<String, Object>of(setup.objective(), rankingValue(row)))
                        .orElse(Map.of()));
    }

    /** The number of trials, which is less than in the setup if the search has ended early. */
    public int plannedTrials() {
        long counted =
                totals.counts().values().stream().mapToLong(Long::longValue).sum();
        return counted > 0 ? (int) counted : setup.trials();
    }

    public Setup setup() {
        return setup;
    }

    public Totals totals() {
        return totals;
    }

    /** The recorded trials, in the order of their numbers. A trial is recorded from its start on. */
    public List<TrialRow> trials() {
        return List.copyOf(rows.values());
    }

    /** The trial that {@code Results.best} would return now. */
    public Optional<TrialRow> best() {
        return ranked().stream().findFirst().filter(TrialRow::counts);
    }

    /** The recorded trials in the order of {@link TrialOrder}. */
    private List<TrialRow> ranked() {
        return TrialOrder.numbers(rows.values().stream().map(this::contender).toList(), repeats()).stream()
                .map(number -> Objects.requireNonNull(rows.get(number)))
                .toList();
    }

    private Contender contender(TrialRow row) {
        double sign = setup.maximize() ? 1 : -1;
        return new Contender(
                row.number(),
                TrialStatus.valueOf(row.status()),
                row.iterations(),
                row.value().stream().map(value -> sign * value).findFirst(),
                iteration -> sign
                        * curve(row, setup.objective())
                                .filter(points -> points.size() > 0)
                                .map(points -> points.valueAt(iteration))
                                .orElseGet(row.value()::orElseThrow));
    }

    /** The number of trials of each configuration. */
    public int repeats() {
        return Integer.parseInt(setup.options().getOrDefault("repeats", "1").toString());
    }

    /** Sorts better trials first, and those that do not count last. */
    public Comparator<TrialRow> bestFirst() {
        Map<Integer, Integer> ranks = new HashMap<>();
        ranked().forEach(row -> ranks.put(row.number(), ranks.size()));
        return Comparator.comparing(row -> Objects.requireNonNull(ranks.get(row.number())));
    }

    /** See {@link Configuration#bestSoFar}. */
    public Series bestSoFar() {
        long lastTrial = rows.isEmpty() ? 0 : rows.lastKey() + 1L;
        return Configuration.bestSoFar(ranked(), repeats(), lastTrial);
    }

    /** If trials had failed before the sweep was resumed, this is the one with the lowest number. */
    public Optional<FirstFailure> firstFailure() {
        return firstFailure.or(() -> rows.values().stream()
                .filter(row -> row.stage() == TrialRow.Stage.FAILED)
                .findFirst()
                .map(row -> new FirstFailure(row.id(), row.cause(), "")));
    }

    /** The metrics that have curves, the objective first. */
    public List<String> curveNames() {
        return List.copyOf(curveNames);
    }

    /** The values of a metric by iteration. The caller must not change them. */
    public Optional<Series> curve(TrialRow trial, String metric) {
        return Optional.ofNullable(curves.getOrDefault(trial.number(), Map.of()).get(metric));
    }
}
