package io.mobula.python.tune;

import io.mobula.python.PythonTrainable;
import io.mobula.tune.Domain;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Converts domains and values to the plain data that Python and the control API use, and back. A domain has the keys that it has in a workflow file. */
public final class PlainParameters {

    private PlainParameters() {}

    /** Throws {@code IllegalArgumentException} if the map describes no domain. */
    public static Domain<?> domain(Map<?, ?> plain) {
        Map<?, ?> rest = new LinkedHashMap<>(plain);
        Optional<Integer> step = Optional.ofNullable(rest.containsKey("range") ? rest.remove("step") : null)
                .map(PlainParameters::whole);
        Optional<Integer> points = Optional.ofNullable(rest.containsKey("uniform") ? rest.remove("points") : null)
                .map(PlainParameters::whole);
        if (rest.size() != 1 || !(rest.values().iterator().next() instanceof List<?> items)) throw noDomain(plain);
        if (rest.containsKey("choice"))
            return new Domain.Values<>(
                    items.stream().map(PlainParameters::value).toList());
        if (items.size() != 2 || !(items.getFirst() instanceof Number min) || !(items.getLast() instanceof Number max))
            throw noDomain(plain);
        return switch (String.valueOf(rest.keySet().iterator().next())) {
            case "range" -> Domain.range(whole(min), whole(max), step.orElse(1));
            case "log-range" -> Domain.logRange(whole(min), whole(max));
            case "log-uniform" -> Domain.logUniform(min.doubleValue(), max.doubleValue());
            case "uniform" -> {
                Domain.Real range = Domain.uniform(min.doubleValue(), max.doubleValue());
                yield points.map(range::points).orElse(range);
            }
            default -> throw noDomain(plain);
        };
    }

    private static IllegalArgumentException noDomain(Map<?, ?> plain) {
        return new IllegalArgumentException(plain
                + " is no domain. Give two numbers as uniform, log-uniform, range or log-range, or a list as choice");
    }

    private static int whole(Object value) {
        if (value instanceof Number number && number.doubleValue() == number.intValue()) return number.intValue();
        throw new IllegalArgumentException("A range needs whole numbers of 32 bits, but has " + value);
    }

    public static Map<String, Object> of(Domain<?> domain) {
        return switch (domain) {
            case Domain.Steps(int min, int max, int step) -> Map.of("range", List.of(min, max), "step", step);
            case Domain.LogWhole whole -> Map.of("log-range", List.of(whole.min(), whole.max()));
            case Domain.Values<?>(List<?> choices) ->
                Map.of("choice", choices.stream().map(PlainParameters::plain).toList());
            case Domain.Real(double min, double max, Domain.Scale scale, OptionalInt points) -> {
                if (points.isEmpty())
                    yield Map.of(scale == Domain.Scale.LOG ? "log-uniform" : "uniform", List.of(min, max));
                yield scale == Domain.Scale.LOG
                        ? Map.of("choice", domain.grid())
                        : Map.of("uniform", List.of(min, max), "points", points.getAsInt());
            }
        };
    }

    /** The value of a parameter in Java, where it cannot be null. */
    public static Object value(@Nullable Object plain) {
        return Objects.requireNonNullElse(asFromWorker(plain), PythonTrainable.None.NONE);
    }

    /** Gives the numbers of JSON the classes that they have when a Python worker sends them. */
    public static @Nullable Object asFromWorker(@Nullable Object json) {
        return switch (json) {
            case BigDecimal number -> number.doubleValue();
            case Integer number -> number.longValue();
            case List<?> items ->
                items.stream().map(PlainParameters::asFromWorker).toList();
            case Map<?, ?> fields -> {
                var copy = new LinkedHashMap<Object, @Nullable Object>();
                fields.forEach((name, field) -> copy.put(name, asFromWorker(field)));
                yield copy;
            }
            case null, default -> json;
        };
    }

    static @Nullable Object plain(Object value) {
        return value == PythonTrainable.None.NONE ? null : value;
    }

    /** The configuration as Python and JSON see it. */
    public static Map<String, @Nullable Object> config(Map<?, ?> config) {
        var plain = new LinkedHashMap<String, @Nullable Object>();
        config.forEach((name, value) -> plain.put((String) name, plain(value)));
        return plain;
    }
}
