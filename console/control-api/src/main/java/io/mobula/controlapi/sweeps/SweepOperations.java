package io.mobula.controlapi.sweeps;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.tune.progress.ColumnOrder;
import io.mobula.tune.progress.Configuration;
import io.mobula.tune.progress.Csv;
import io.mobula.tune.progress.Importance;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.TrialFilter;
import io.mobula.tune.progress.TrialRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Answers the operations on one sweep. */
public final class SweepOperations implements Operations {
    private record Importances(int trials, int leastTrials, List<Importance> parameters) {}

    private final ProgressCache<SweepProgress> sweeps;
    private final TrialRequests requests;

    public SweepOperations(Backend backend) {
        this.sweeps = new ProgressCache<>(backend, SweepProgress.KIND, "sweep", SweepProgress::new);
        this.requests = new TrialRequests(backend);
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "getSweep",
                request -> Reply.json(read(request, SweepView::sweep)),
                "listTrials",
                this::trials,
                "sendSweepRequest",
                requests::send,
                "downloadCheckpointPart",
                requests::checkpointPart,
                "downloadTrials",
                this::csv,
                "getTrialCurves",
                this::curves,
                "getTrialCoordinates",
                request -> Reply.json(read(request, view -> Coordinates.of(view.progress()))),
                "getParameterImportance",
                this::importance);
    }

    private <R> R read(ApiRequest request, Function<SweepView, R> view) {
        return sweeps.read(request.path("id"), recorded -> view.apply(new SweepView(recorded)));
    }

    private Reply trials(ApiRequest request) {
        TrialFilter filter = filter(request);
        List<TrialRow> sorted = read(request, view -> {
            Comparator<TrialRow> order = request.query("sort")
                    .filter(sort -> !sort.isEmpty())
                    .map(ColumnOrder::of)
                    .orElseGet(view.progress()::bestFirst);
            return view.trials(filter).stream().sorted(order).toList();
        });
        return Reply.json(Page.of(sorted, request.paging()).map(SweepView.Trial::of));
    }

    private Reply csv(ApiRequest request) {
        TrialFilter filter = filter(request);
        List<TrialRow> trials = read(request, view -> view.trials(filter));
        String text = Csv.of(trials.stream().map(TrialRow::columns).toList());
        return Reply.download(
                request.path("id") + ".csv", "text/csv; charset=utf-8", body -> body.write(text.getBytes(UTF_8)));
    }

    private Reply curves(ApiRequest request) {
        TrialFilter filter = filter(request);
        return Reply.json(read(
                request,
                view -> view.curves(
                        filter,
                        request.query("metric").orElse(view.progress().setup().objective()),
                        request.integer("trials"),
                        request.integer("points"))));
    }

    private Reply importance(ApiRequest request) {
        List<Configuration> usable = read(
                request,
                view -> Importance.usable(
                        view.progress().trials(), view.progress().repeats()));
        return Reply.json(new Importances(usable.size(), Importance.LEAST_TRIALS, Importance.of(usable)));
    }

    private static TrialFilter filter(ApiRequest request) {
        List<String> where = new ArrayList<>(request.queries("where"));
        request.queries("status").forEach(status -> where.add("status=" + status));
        return new TrialFilter(where, request.query("text").orElse(""));
    }
}
