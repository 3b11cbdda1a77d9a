package io.mobula.controlapi.sweeps;

import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.sweeps.ProgressCache.Recorded;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.progress.ExactValues;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.SweepUpdate;
import io.mobula.tune.progress.TrialRow;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Converts the progress of a sweep to the schemas of the API. */
record SweepView(Recorded<SweepProgress> recorded) {
    private static final int BEST_SO_FAR_POINTS = 300;

    record Sweep(
            String id,
            String name,
            boolean saved,
            Optional<String> parent,
            Optional<String> job,
            List<String> earlierJobs,
            String objective,
            String direction,
            int trials,
            int endedTrials,
            Map<String, Long> counts,
            long reports,
            List<String> waits,
            Optional<Trial> best,
            Curve bestSoFar,
            Optional<Failure> firstFailure,
            List<String> parameters,
            List<String> metrics,
            List<String> curves,
            Map<String, Object> options) {}

    record Failure(String trial, String cause, Optional<String> stack) {}

    record Trial(
            String id,
            String status,
            int iterations,
            OptionalDouble value,
            int attempts,
            List<String> nodes,
            long computedMillis,
            Optional<String> cause,
            Map<String, Object> config,
            Map<String, Object> metrics,
            Optional<String> configJson,
            Optional<String> metricsJson,
            Optional<Boolean> incomplete) {
        static Trial of(TrialRow row) {
            return new Trial(
                    row.id(),
                    row.status(),
                    row.iterations(),
                    row.value(),
                    row.attempts(),
                    row.nodes(),
                    row.computed().toMillis(),
                    Texts.unlessEmpty(row.cause()),
                    row.config(),
                    row.metrics(),
                    row.exact().flatMap(ExactValues::configJson),
                    row.exact().flatMap(ExactValues::metricsJson),
                    row.exact().map(ExactValues::isIncomplete).filter(Boolean::booleanValue));
        }
    }

    record Curves(String metric, int total, List<TrialCurve> curves) {}

    record TrialCurve(String status, Curve curve) {}

    SweepProgress progress() {
        return recorded.progress();
    }

    Sweep sweep() {
        SweepProgress progress = progress();
        SweepUpdate.Setup setup = progress.setup();
        Map<String, Long> counts = new LinkedHashMap<>();
        progress.totals().counts().forEach((status, count) -> counts.merge(shown(status), count, Long::sum));
        List<TrialRow> trials = progress.trials();
        return new Sweep(
                recorded.run().id(),
                setup.name(),
                recorded.isSaved(),
                Texts.unlessEmpty(setup.parent())
                        .filter(run -> !run.equals(recorded.run().id())),
                recorded.job(),
                recorded.earlierJobs(),
                setup.objective(),
                setup.maximize() ? "maximize" : "minimize",
                progress.plannedTrials(),
                progress.totals().ended(),
                counts,
                progress.totals().reports(),
                recorded.isExecuted() ? progress.totals().waits() : List.of(),
                progress.best().map(this::shown).map(Trial::of),
                Curve.of(setup.name(), progress.bestSoFar(), BEST_SO_FAR_POINTS),
                progress.firstFailure()
                        .map(first -> new Failure(first.trial(), first.cause(), Texts.unlessEmpty(first.stack()))),
                names(trials, TrialRow::config),
                names(trials, TrialRow::metrics),
                progress.curveNames(),
                setup.options());
    }

    /** The trials that match, in the order of their numbers. */
    List<TrialRow> trials(Predicate<TrialRow> filter) {
        return progress().trials().stream().map(this::shown).filter(filter).toList();
    }

    Curves curves(Predicate<TrialRow> filter, String metric, int mostTrials, int mostPoints) {
        List<TrialRow> all = trials(filter).stream()
                .filter(row -> progress().curve(row, metric).isPresent())
                .sorted(progress().bestFirst())
                .toList();
        Set<Integer> chosen = new LinkedHashSet<>();
        for (TrialRow row : all)
            if (chosen.size() < mostTrials / 2 && row.status().equals(TrialStatus.RUNNING.name()))
                chosen.add(row.number());
        all.stream()
                .filter(row -> row.stage() == TrialRow.Stage.FAILED)
                .limit(mostTrials / 5)
                .forEach(row -> chosen.add(row.number()));
        for (TrialRow row : all) if (chosen.size() < mostTrials) chosen.add(row.number());
        List<TrialCurve> curves = all.stream()
                .filter(row -> chosen.contains(row.number()))
                .map(row -> new TrialCurve(
                        row.status(),
                        Curve.of(row.id(), progress().curve(row, metric).orElseThrow(), mostPoints)))
                .toList();
        return new Curves(metric, all.size(), curves);
    }

    private TrialRow shown(TrialRow row) {
        return row.stage() == TrialRow.Stage.OPEN ? row.withStatus(shown(row.status())) : row;
    }

    /** A program that was killed could not record that its trials have stopped. */
    private String shown(String status) {
        if (recorded.isExecuted() || TrialStatus.valueOf(status).hasEnded()) return status;
        boolean mayContinue = recorded.isSaved() && !recorded.run().state().hasEnded();
        return (mayContinue ? TrialStatus.PAUSED : TrialStatus.CANCELLED).name();
    }

    /** The names of the parameters or metrics that any of the trials has. */
    static List<String> names(List<TrialRow> trials, Function<TrialRow, Map<String, Object>> part) {
        Set<String> names = new LinkedHashSet<>();
        trials.forEach(row -> names.addAll(part.apply(row).keySet()));
        return List.copyOf(names);
    }
}
