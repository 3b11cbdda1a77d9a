package io.mobula.workflow.file.body;

import io.mobula.python.PythonValue;
import io.mobula.workflow.Content;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns the values of expressions into the arguments of Python code. */
public final class PythonArguments {
    private PythonArguments() {}

    /** Like {@link Data#plain}, but Python objects and files stay as they are, and decimals become floats. */
    public static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case PythonValue _, byte[] _, String _, Boolean _ -> value;
            case Content file -> file.bytes();
            case BigDecimal whole when whole.scale() == 0 -> whole.toBigInteger();
            case BigDecimal decimal -> decimal.doubleValue();
            case Number _ -> value;
            case Optional<?> optional -> plain(optional.orElse(null));
            case Collection<?> items ->
                items.stream().map(PythonArguments::plain).toList();
            case Map<?, ?> fields -> named(fields);
            default -> plain(Data.plain(value));
        };
    }

    static Map<String, @Nullable Object> evaluate(Map<String, Expression> arguments, Sources sources) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        arguments.forEach((name, argument) -> all.put(name, plain(argument.evaluate(sources))));
        return all;
    }

    public static Map<String, @Nullable Object> named(Map<?, ?> fields) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        fields.forEach((key, field) -> all.put(String.valueOf(key), plain(field)));
        return all;
    }
}
