package io.mobula.bench.search;

import io.mobula.run.progress.RecordFields;
import io.mobula.tune.Choice;
import io.mobula.tune.IntRange;
import io.mobula.tune.SearchSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The errors of three learners with parameters of their own. The file has the columns {@code model}, {@code p1} to {@code p5} with the index of each parameter's value, and {@code error}. */
final class MixedTable {
    /** Indexes of values without an order are texts. */
    sealed interface Learner {
        record Svm(
                @IntRange(min = 0, max = 10) int c,
                @IntRange(min = 0, max = 10) int gamma,
                @Choice(of = {"0", "1", "2"}) String kernel)
                implements Learner {}

        record Forest(
                @IntRange(min = 0, max = 4) int trees,
                @IntRange(min = 0, max = 5) int depth,
                @IntRange(min = 0, max = 3) int leaf,
                @Choice(of = {"0", "1"}) String features,
                @Choice(of = {"0", "1"}) String criterion)
                implements Learner {}

        record Mlp(
                @IntRange(min = 0, max = 4) int width,
                @IntRange(min = 0, max = 5) int rate,
                @IntRange(min = 0, max = 3) int l2,
                @Choice(of = {"0", "1"}) String activation)
                implements Learner {}
    }

    private final Map<String, Double> errors = new HashMap<>();

    MixedTable(Path file) throws IOException {
        for (Map<String, String> row : Table.read(file)) {
            var key = new StringBuilder(row.get("model"));
            for (int i = 1; i <= 5; i++)
                if (!row.get("p" + i).isEmpty()) key.append(',').append(row.get("p" + i));
            errors.put(key.toString(), Double.valueOf(row.get("error")));
        }
    }

    double lowestError() {
        return Collections.min(errors.values());
    }

    Problem<Learner> problem() {
        return new Problem<>("mixed", SearchSpace.of(Learner.class), learner -> errors.get(key(learner)));
    }

    private static String key(Learner learner) {
        return learner.getClass().getSimpleName().toLowerCase(Locale.ROOT)
                + RecordFields.of(learner).values().stream()
                        .map(index -> "," + index)
                        .collect(Collectors.joining());
    }
}
