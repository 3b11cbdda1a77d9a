package io.mobula.xgboost;

import io.mobula.xgboost.BoostingException.Code;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** XGBoost's parameters as it takes them: text, and several values for {@code eval_metric}. */
final class Parameters {
    /** XGBoost uses these, but does not list them in its configuration. */
    private static final Set<String> UNLISTED = Set.of("eval_metric", "verbosity", "use_rmm");

    /** Two names of one parameter. */
    private static final Map<String, String> ALIASES = Map.of(
            "eta",
            "learning_rate",
            "gamma",
            "min_split_loss",
            "lambda",
            "reg_lambda",
            "alpha",
            "reg_alpha",
            "seed",
            "random_state",
            "nthread",
            "n_jobs");

    private Parameters() {}

    static Map<String, List<String>> of(Map<String, ?> given) {
        Map<String, List<String>> parameters = new TreeMap<>();
        given.forEach((name, value) -> parameters.put(name, values(name, value)));
        return parameters;
    }

    private static List<String> values(String name, Object value) {
        return switch (value) {
            case null -> throw new IllegalArgumentException("The parameter " + name + " is null: leave it out");
            case Collection<?> metrics
            when name.equals("eval_metric") ->
                metrics.stream().map(String::valueOf).toList();
            default -> List.of(value.toString());
        };
    }

    /** Adds Mobula's defaults. With a seed for each round, a restarted training draws the same rows and columns. */
    static Map<String, List<String>> withDefaults(Map<String, List<String>> given, double cpus) {
        Map<String, List<String>> parameters = new TreeMap<>(given);
        if (!given.containsKey("n_jobs"))
            parameters.putIfAbsent("nthread", List.of(Integer.toString(Math.max(1, (int) cpus))));
        parameters.putIfAbsent("seed_per_iteration", List.of("true"));
        return parameters;
    }

    /** XGBoost would use only one of two names for the same parameter. */
    static void refuseIneffective(Map<String, List<String>> parameters) {
        parameters.forEach((name, values) -> {
            String alias = ALIASES.get(name);
            if (alias != null && !parameters.getOrDefault(alias, values).equals(values))
                throw new BoostingException(
                        Code.XGBOOST_BAD_PARAMETER,
                        name + " and " + alias + " are the same parameter, but have different values. Leave one out.");
        });
    }

    /** XGBoost ignores a misspelt parameter, so that a whole sweep could search it in vain. */
    static void refuseUnused(Set<String> names, Configuration configuration) {
        List<String> unused = names.stream()
                .filter(name -> !UNLISTED.contains(name) && !configuration.has(name))
                .toList();
        if (unused.isEmpty()) return;
        throw new BoostingException(
                Code.XGBOOST_BAD_PARAMETER,
                "XGBoost does not use " + String.join(", ", unused)
                        + " with this objective and booster. Correct the name, or leave it out.");
    }
}
