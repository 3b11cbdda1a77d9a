package io.mobula.tune.setup;

import io.mobula.tune.Domain;
import io.mobula.tune.SearchSpace;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A parameter that a trial has asked for, with the value that it got. Runs store this record, so its name and components stay. */
public record Parameter(String name, Domain<?> domain, Object value) {

    /** The configuration of a trial in an open space. */
    public static <C> C config(SearchSpace<C> space, List<Parameter> parameters) {
        var config = new LinkedHashMap<String, Object>();
        parameters.forEach(parameter -> config.put(parameter.name, parameter.value));
        return space.type().cast(config);
    }

    /** The domain's own form of a value, which may have come as JSON. Empty if the domain lacks the value. */
    public static Optional<Object> find(Domain<?> domain, Object value) {
        double number = value instanceof Number given ? given.doubleValue() : Double.NaN;
        return switch (domain) {
            case Domain.Real real ->
                Optional.<Object>of(number).filter(_ -> number >= real.min() && number <= real.max());
            case Domain.Steps(int min, int max, int step) ->
                Optional.<Object>of((int) number)
                        .filter(_ -> number >= min && number <= max && (number - min) % step == 0);
            case Domain.LogWhole whole -> find(Domain.range(whole.min(), whole.max(), 1), value);
            // 1 and 1.0 may both be choices, so a number of the same kind comes first.
            case Domain.Values<?>(List<?> choices) ->
                choices.stream()
                        .<Object>map(choice -> choice)
                        .filter(choice -> isSame(choice, value))
                        .min(Comparator.comparing(choice -> (choice instanceof Double) != (value instanceof Double)));
        };
    }

    private static boolean isSame(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Number a && other instanceof Number b)
            return a.doubleValue() == b.doubleValue() && a.longValue() == b.longValue();
        if (one instanceof List<?> a && other instanceof List<?> b)
            return a.size() == b.size() && IntStream.range(0, a.size()).allMatch(i -> isSame(a.get(i), b.get(i)));
        if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b)
            return a.keySet().equals(b.keySet()) && a.keySet().stream().allMatch(key -> isSame(a.get(key), b.get(key)));
        return Objects.deepEquals(one, other);
    }
}
