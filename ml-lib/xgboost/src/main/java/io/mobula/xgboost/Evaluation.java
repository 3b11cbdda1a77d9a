package io.mobula.xgboost;

import io.mobula.train.collective.Collective;
import io.mobula.train.collective.Op;
import io.mobula.xgboost.BoostingException.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * Measures a model on the rows of all ranks.
 *
 * <p>XGBoost computes each metric on each rank, and then takes a weighted mean. That is right for means over rows or
 * over groups of a ranking. For rows without groups, this class computes {@code auc} and {@code aucpr} itself, and
 * refuses the other metrics that compare rows.
 */
final class Evaluation {
    private static final String METRICS = "eval_metric";

    private final DMatrix training;
    private final DMatrix validation;
    private final Map<String, List<String>> parameters;
    /** Empty if this process has all rows. */
    private final Optional<Collective> ranks;
    /** The number of ranks. They get the same refusals on one machine as on several. */
    private final int shares;
    /** The number of the two matrices that have groups on some rank. */
    private final int grouped;
    /** The metrics that XGBoost does not compute. */
    private final List<String> own;

    /** All ranks must call this constructor. */
    Evaluation(
            DMatrix training,
            DMatrix validation,
            Map<String, List<String>> parameters,
            Optional<Collective> ranks,
            int shares)
            throws XGBoostError {
        this.training = training;
        this.validation = validation;
        this.parameters = parameters;
        this.ranks = ranks.filter(group -> group.size() > 1);
        this.shares = shares;
        double[] groups = {hasGroups(training) ? 1 : 0, hasGroups(validation) ? 1 : 0};
        this.ranks.ifPresent(group -> group.allReduce(groups, Op.MAX));
        this.grouped = (int) (groups[0] + groups[1]);
        this.own = this.ranks.isEmpty() ? List.of() : areas();
        leftToXgboost().forEach(name -> checkDivisible(new MetricName(name)));
    }

    private static boolean hasGroups(DMatrix matrix) throws XGBoostError {
        return matrix.getGroup().length > 0;
    }

    private List<String> wanted() {
        return parameters.getOrDefault(METRICS, List.of());
    }

    /** The wanted metrics that this class can compute from shares. */
    private List<String> areas() {
        return wanted().stream()
                .filter(name -> grouped == 0 && (name.equals(Predictions.AUC) || name.equals(Predictions.AUCPR)))
                .toList();
    }

    private List<String> leftToXgboost() {
        return wanted().stream().filter(name -> !own.contains(name)).toList();
    }

    /** The matrices whose predictions the booster should cache. */
    DMatrix[] matrices() {
        return new DMatrix[] {training, validation};
    }

    /** The parameters of the booster. */
    Map<String, List<String>> parameters() {
        Map<String, List<String>> all = new TreeMap<>(parameters);
        all.put(METRICS, leftToXgboost());
        return all;
    }

    /**
     * Makes the native calls for a model with this number of rounds. The result makes collective calls, so use it on the
     * thread of the loop; the booster may change meanwhile.
     */
    Supplier<Round> measure(NativeBooster booster, ModelKind kind, int number) throws XGBoostError {
        boolean onlyOwn = !own.isEmpty() && leftToXgboost().isEmpty();
        Optional<Round> theirs =
                onlyOwn ? Optional.empty() : Optional.of(booster.evaluate(number, training, validation));
        theirs.ifPresent(round -> checkDivisible(new MetricName(round.metric()))); // it may be the objective's default
        if (own.isEmpty()) return theirs::orElseThrow;
        Predictions ofTraining = Predictions.of(booster, kind, training);
        Predictions ofValidation = Predictions.of(booster, kind, validation);
        return () -> {
            Map<String, Double> values = new HashMap<>(theirs.map(Round::values).orElse(Map.of()));
            addAreas(values, Round.TRAINING, ofTraining);
            addAreas(values, Round.VALIDATION, ofValidation);
            String last = wanted().getLast();
            return Round.of(
                    number, own.contains(last) ? last : theirs.orElseThrow().metric(), values);
        };
    }

    private void addAreas(Map<String, Double> values, String rows, Predictions predictions) {
        Map<String, Double> areas = predictions.areas(ranks.orElseThrow());
        for (String name : own) values.put(rows + "-" + name, areas.get(name));
    }

    private void checkDivisible(MetricName metric) {
        if (shares == 1 || !metric.comparesRows() || grouped == 2 || areas().contains(metric.text())) return;
        throw new BoostingException(
                Code.XGBOOST_BAD_PARAMETER,
                "The metric " + metric.text() + " compares rows with each other, so "
                        + shares
                        + " ranks cannot compute it from their shares. Use one rank, or a metric such as auc or aucpr."
                        + " For a ranking, give the training and validation rows their groups.");
    }
}
