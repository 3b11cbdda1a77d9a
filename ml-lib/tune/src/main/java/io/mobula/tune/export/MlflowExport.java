package io.mobula.tune.export;

import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.tune.progress.TrialRow;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends the results of a sweep to an MLflow tracking server. */
public record MlflowExport(URI server, Map<String, String> environment) {
    public void send(SweepExport sweep) throws IOException {
        // Trials have no time of day, so all runs end at the time of the export.
        long nowMillis = System.currentTimeMillis();
        try (var client = new MlflowClient(server, environment)) {
            Experiment experiment = Experiment.named(client, sweep.name());
            String parent = experiment.create(sweep.name(), nowMillis, Map.of());
            for (TrialRow trial : sweep.started()) {
                Map<String, String> tags = Map.of(Experiment.PARENT, parent, "mobula.status", trial.status());
                String run = experiment.create(
                        trial.id(), nowMillis - trial.computed().toMillis(), tags);
                experiment.log(run, trial.config(), points(sweep, trial, nowMillis));
                experiment.setStatus(run, status(trial), nowMillis);
            }
            experiment.setStatus(parent, Experiment.Status.FINISHED, nowMillis);
        }
    }

    private static List<Experiment.Point> points(SweepExport sweep, TrialRow trial, long nowMillis) {
        List<Experiment.Point> points = new ArrayList<>();
        sweep.curves().apply(trial).forEach((metric, curve) -> {
            long[] steps = curve.steps();
            double[] values = curve.values();
            for (int i = 0; i < steps.length; i++)
                points.add(new Experiment.Point(metric, values[i], steps[i], nowMillis));
        });
        return points;
    }

    private static Experiment.Status status(TrialRow trial) {
        if (trial.stage() == TrialRow.Stage.FAILED) return Experiment.Status.FAILED;
        return trial.status().equals("COMPLETED") ? Experiment.Status.FINISHED : Experiment.Status.KILLED;
    }
}
