package io.mobula.controlapi.sweeps;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.train.progress.TrainProgress;
import java.util.List;
import java.util.Map;

/** Answers the operations on one training run. */
public final class TrainingOperations implements Operations {
    private record Curves(List<Curve> curves) {}

    private final ProgressCache<TrainProgress> runs;

    public TrainingOperations(Backend backend) {
        this.runs = new ProgressCache<>(backend, TrainProgress.KIND, "training run", TrainProgress::new);
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "getTrainingRun",
                request -> Reply.json(runs.read(request.path("id"), Training::of)),
                "getTrainingCurves",
                this::curves);
    }

    private Reply curves(ApiRequest request) {
        int mostPoints = request.integer("points");
        return Reply.json(runs.read(
                request.path("id"),
                recorded -> new Curves(recorded.progress().curves().entrySet().stream()
                        .map(curve -> Curve.of(curve.getKey(), curve.getValue(), mostPoints))
                        .toList())));
    }
}
