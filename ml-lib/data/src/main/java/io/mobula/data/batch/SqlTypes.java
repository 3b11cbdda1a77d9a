package io.mobula.data.batch;

import static java.util.Map.entry;

import io.mobula.data.Column;
import io.mobula.data.Decimal;
import io.mobula.data.sql.Sql;
import io.mobula.data.value.RecordShape;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The SQL types that Java's types become. */
final class SqlTypes {
    private static final Map<Class<?>, String> SIMPLE = Map.ofEntries(
            entry(Boolean.class, "BOOLEAN"),
            entry(Byte.class, "TINYINT"),
            entry(Short.class, "SMALLINT"),
            entry(Integer.class, "INTEGER"),
            entry(Long.class, "BIGINT"),
            entry(BigInteger.class, "DECIMAL(38,0)"),
            entry(Float.class, "FLOAT"),
            entry(Double.class, "DOUBLE"),
            entry(BigDecimal.class, "DECIMAL(38,9)"),
            entry(Character.class, "VARCHAR"),
            entry(String.class, "VARCHAR"),
            entry(byte[].class, "BLOB"),
            entry(UUID.class, "UUID"),
            entry(LocalDate.class, "DATE"),
            entry(LocalTime.class, "TIME"),
            entry(LocalDateTime.class, "TIMESTAMP"),
            entry(Instant.class, "TIMESTAMP WITH TIME ZONE"),
            entry(Duration.class, "INTERVAL"));

    /** The records that contain the current type. */
    private final List<Class<?>> enclosing = new ArrayList<>();

    private SqlTypes() {}

    static List<Column> columnsOf(Class<?> record) {
        return new SqlTypes().columns(record);
    }

    static Column column(String name, Class<?> type) {
        return new Column(name, new SqlTypes().of(type, null));
    }

    /** Names the Java side of a column for an error, such as {@code Flight.delay (int)}. */
    static String describe(Class<?> type, int column) {
        if (!type.isRecord()) return type.getSimpleName();
        RecordComponent component = RecordShape.of(type).components().get(column);
        return type.getSimpleName() + "." + component.getName() + " ("
                + component.getType().getSimpleName() + ")";
    }

    private List<Column> columns(Class<?> record) {
        if (!record.isRecord() || record.getRecordComponents().length == 0)
            throw new IllegalArgumentException("The rows of a table cannot be of the type " + record.getSimpleName()
                    + ". Use a record with at least one component, or give a Schema and use maps");
        if (enclosing.contains(record))
            throw new IllegalArgumentException(record.getSimpleName() + " contains itself, which no column can");
        enclosing.add(record);
        List<Column> columns = RecordShape.of(record).components().stream()
                .map(part -> new Column(part.getName(), of(part.getGenericType(), part.getAnnotation(Decimal.class))))
                .toList();
        enclosing.removeLast();
        return columns;
    }

    private String of(Type type, @Nullable Decimal digits) {
        if (type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? of(parts[0], digits) + "[]"
                    : "MAP(" + of(parts[0], null) + ", " + of(parts[1], digits) + ")";
        }
        Class<?> plain = MethodType.methodType((Class<?>) type).wrap().returnType();
        if (plain.isArray() && plain != byte[].class) return of(plain.componentType(), digits) + "[]";
        if (digits != null) {
            if (plain == BigDecimal.class) return "DECIMAL(" + digits.precision() + "," + digits.scale() + ")";
            throw new IllegalArgumentException("@Decimal is for BigDecimal, not for " + plain.getSimpleName());
        }
        if (plain.isEnum()) return "VARCHAR";
        if (plain.isRecord())
            return columns(plain).stream()
                    .map(field -> Sql.name(field.name()) + " " + field.type())
                    .collect(Collectors.joining(", ", "STRUCT(", ")"));
        String simple = SIMPLE.get(plain);
        if (simple != null) return simple;
        throw new IllegalArgumentException("No SQL type stands for " + plain.getSimpleName()
                + (enclosing.isEmpty() ? "" : " in " + enclosing.getLast().getSimpleName())
                + ". Use a number, text, time, UUID, enum, array, List, Map or record");
    }
}
