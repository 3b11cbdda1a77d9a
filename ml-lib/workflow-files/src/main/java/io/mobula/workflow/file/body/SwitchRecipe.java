package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.Out;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Operator;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.Decimals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Chooses the case of a step {@code switch}. The result is its key, or null for the default. */
public record SwitchRecipe(Expression value, List<String> cases, boolean hasDefault) implements Recipe {
    @Override
    public List<Expression> expressions() {
        return List.of(value);
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> {
            Object found = Data.plain(value.evaluate(sources));
            List<String> fitting =
                    cases.stream().filter(key -> fits(key, found)).toList();
            if (fitting.size() == 1) return fitting.getFirst();
            if (fitting.isEmpty() && hasDefault) return null;
            throw new IllegalArgumentException(value.title() + " is " + Data.describe(found)
                    + (fitting.isEmpty()
                            ? ", and the cases are only " + Data.json(cases) + ". Add a case, or \"default\""
                            : ", which fits the cases " + Data.json(fitting) + ". Remove all but one"));
        };
    }

    private static boolean fits(String key, @Nullable Object value) {
        return switch (value) {
            case Number number ->
                Decimals.parse(key)
                        .filter(own -> Operator.areEqual(own, number))
                        .isPresent();
            case List<?> _, Map<?, ?> _ ->
                throw new IllegalArgumentException("\"switch\" needs a single value, not " + Data.describe(value));
            case null -> key.equalsIgnoreCase("null") || key.equals("~");
            case Boolean flag -> key.equalsIgnoreCase(flag.toString());
            default -> key.equals(value.toString());
        };
    }

    /** The condition of one case; that of the default has no key. */
    public record IsChosen(Out<?> chosen, @Nullable String key) implements Task<Boolean> {
        @Override
        public Boolean call() {
            return Objects.equals(chosen.get(), key);
        }
    }
}
