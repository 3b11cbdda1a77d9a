package io.mobula.tune.rank;

import io.mobula.api.spi.NamedMetrics;
import io.mobula.api.spi.NamedMetrics.Better;
import io.mobula.api.spi.NamedMetrics.Metric;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refuses objectives by which a sweep would choose the wrong trial, if its reports are {@link NamedMetrics}. Only for the thread of the sweep. */
public final class ObjectiveCheck<M> {
    private record Seen(String trial, Metric metric) {}

    private final String sweep;
    private final List<Scorer<M>> objectives;
    /** The first metric that each objective has read, by the index of the objective. */
    private final Map<Integer, Seen> seen = new HashMap<>();

    public ObjectiveCheck(String sweep, List<Scorer<M>> objectives) {
        this.sweep = sweep;
        this.objectives = objectives;
    }

    /** Throws {@code IllegalArgumentException} if an objective has the wrong direction, or reads another metric than in other trials. */
    public void check(String trial, M report) {
        for (int i = 0; i < objectives.size(); i++) {
            int index = i;
            Scorer<M> objective = objectives.get(i);
            objective.checkName(report);
            NamedMetrics.find(report, probe -> objective.signed(objective.scoreOrNaN(probe)))
                    .ifPresent(metric -> check(index, new Seen(trial, metric)));
        }
    }

    private void check(int objective, Seen next) {
        Seen first = seen.computeIfAbsent(objective, _ -> next);
        if (!first.metric.equals(next.metric))
            throw new IllegalArgumentException(
                    "Sweep %s would compare the %s of %s with the %s of %s. Let all trials report the same metric"
                            .formatted(sweep, first.metric.name(), first.trial, next.metric.name(), next.trial));
        boolean higher = next.metric.better() == Better.HIGHER;
        if (higher == objectives.get(objective).maximizes()) return;
        throw new IllegalArgumentException(
                "Sweep %s would choose the worst trial: it %s %s, of which %s values are better. Use %s(…)"
                        .formatted(
                                sweep,
                                higher ? "minimizes" : "maximizes",
                                next.metric.name(),
                                higher ? "higher" : "lower",
                                objective == 0
                                        ? (higher ? "maximize" : "minimize")
                                        : (higher ? "alsoMaximize" : "alsoMinimize")));
    }
}
