package io.mobula.xgboost;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The evaluation after one round of boosting. In a training run it covers the rows of all ranks.
 *
 * @param round the number of the round, from 1
 * @param metric the name of the main metric: the last one of {@code eval_metric}, or the objective's default
 * @param training the main metric on the training rows
 * @param validation the main metric on the validation rows
 * @param others the further metrics, with names such as {@code training-error} and {@code validation-error}
 */
public record Round(int round, String metric, double training, double validation, Map<String, Double> others) {
    static final String TRAINING = "training";
    static final String VALIDATION = "validation";

    public Round {
        others = Map.copyOf(others);
    }

    /** Reads a line of XGBoost, such as {@code [0]\ttraining-rmse:0.5\tvalidation-rmse:0.6}. */
    static Round parse(int number, String line) {
        if (!line.contains(":"))
            throw new BoostingException(
                    BoostingException.Code.XGBOOST_BAD_PARAMETER, "There is no metric to report. Set eval_metric.");
        Map<String, Double> values = new HashMap<>();
        String name = "";
        for (String pair : line.strip().substring(line.indexOf('\t') + 1).split("\t", -1)) {
            int colon = pair.lastIndexOf(':');
            name = pair.substring(0, colon);
            values.put(name, parseValue(pair.substring(colon + 1)));
        }
        String metric = name.substring(VALIDATION.length() + 1);
        return new Round(number, metric, values.remove(TRAINING + "-" + metric), values.remove(name), values);
    }

    private static double parseValue(String text) {
        return text.contains("nan") ? Double.NaN : Double.parseDouble(text.replace("inf", "Infinity"));
    }

    @Override
    public String toString() {
        String main = "%s %s, validation %s".formatted(metric, (float) training, (float) validation);
        return new TreeMap<>(others)
                .entrySet().stream()
                        .map(other ->
                                ", " + other.getKey() + " " + other.getValue().floatValue())
                        .collect(Collectors.joining("", main, ""));
    }
}
