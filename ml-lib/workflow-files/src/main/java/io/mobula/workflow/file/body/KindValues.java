package io.mobula.workflow.file.body;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.Content;
import io.mobula.workflow.file.StepValues;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates the settings of a step when its kind reads them. */
public record KindValues(Expression.ObjectOf settings, Sources sources) implements StepValues {
    @Override
    public List<String> keys() {
        return settings.keys();
    }

    private Expression expression(String key) {
        if (!has(key)) throw new IllegalArgumentException(quote(key) + " is missing");
        return settings.parts().get(keys().indexOf(key));
    }

    private Object converted(String key, ValueType type) {
        return type.convert(expression(key).evaluate(sources), quote(key));
    }

    @Override
    public String text(String key) {
        return expression(key).text(sources);
    }

    @Override
    public List<String> texts(String key) {
        return value(key) instanceof List<?> items
                ? items.stream()
                        .map(item -> new Expression.Literal(item).text(sources))
                        .toList()
                : List.of(text(key));
    }

    @Override
    public long integer(String key) {
        return (Long) converted(key, ValueType.INTEGER);
    }

    @Override
    public BigDecimal number(String key) {
        return Data.decimal((Number) converted(key, ValueType.NUMBER));
    }

    @Override
    public boolean flag(String key) {
        return (Boolean) converted(key, ValueType.BOOLEAN);
    }

    @Override
    public Duration duration(String key) {
        if (expression(key).evaluate(sources) instanceof Duration time) return time;
        throw new IllegalArgumentException(quote(key) + " is no setting of the type DURATION");
    }

    @Override
    public @Nullable Object value(String key) {
        Expression value = expression(key);
        // The file of a command counts as text, as everywhere in a workflow file.
        boolean isFile = value instanceof Expression.Part(Expression.Part files, var _)
                && files.key().equals("files");
        return isFile ? Data.plain(value.evaluate(sources)) : typed(value.evaluate(sources));
    }

    /** Like {@link Data#plain}, but times and bytes do not become texts. */
    private static @Nullable Object typed(@Nullable Object value) {
        return switch (value) {
            case Instant time -> time.atOffset(ZoneOffset.UTC);
            case ZonedDateTime time -> time.toOffsetDateTime();
            case OffsetDateTime _, byte[] _ -> value;
            case Content content -> content.bytes();
            case Collection<?> items -> items.stream().map(KindValues::typed).toList();
            case Map<?, ?> fields -> {
                var all = new LinkedHashMap<String, @Nullable Object>();
                fields.forEach((key, field) -> all.put(String.valueOf(key), typed(field)));
                yield all;
            }
            case null, default -> Data.plain(value);
        };
    }

    @Override
    public Content content(String key) {
        return Data.content(expression(key).evaluate(sources)).orElseGet(() -> Content.of(text(key)));
    }

    @Override
    public StepValues group(String key) {
        if (expression(key) instanceof Expression.ObjectOf written) return new KindValues(written, sources);
        return fields(key, value(key));
    }

    @Override
    public List<StepValues> groups(String key) {
        List<Expression> items = expression(key) instanceof Expression.ListOf written
                ? written.parts()
                : ((List<?>) converted(key, ValueType.LIST))
                        .stream().<Expression>map(Expression.Literal::new).toList();
        return items.stream()
                .map(item -> new KindValues(new Expression.ObjectOf(List.of(key), List.of(item)), sources).group(key))
                .toList();
    }

    private StepValues fields(String key, @Nullable Object value) {
        if (!(value instanceof Map<?, ?> fields))
            throw new IllegalArgumentException(quote(key) + " must be an object, but it is " + Data.describe(value));
        List<String> keys =
                fields.keySet().stream().map(String::valueOf).sorted().toList();
        return new KindValues(
                new Expression.ObjectOf(
                        keys,
                        keys.stream()
                                .<Expression>map(field -> new Expression.Literal(fields.get(field)))
                                .toList()),
                sources);
    }
}
