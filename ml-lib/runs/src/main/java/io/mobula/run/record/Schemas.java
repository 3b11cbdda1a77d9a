package io.mobula.run.record;

import io.mobula.run.record.FieldType.Holder;
import io.mobula.run.record.ValueType.Scalar;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the schema of a Java type from its {@link Field}s. Throws {@link IllegalArgumentException} if it has none. */
final class Schemas {
    private static final Map<Class<?>, Scalar> SCALARS = Map.ofEntries(
            Map.entry(boolean.class, Scalar.BOOL),
            Map.entry(Boolean.class, Scalar.BOOL),
            Map.entry(int.class, Scalar.INT32),
            Map.entry(Integer.class, Scalar.INT32),
            Map.entry(long.class, Scalar.INT64),
            Map.entry(Long.class, Scalar.INT64),
            Map.entry(double.class, Scalar.DOUBLE),
            Map.entry(Double.class, Scalar.DOUBLE),
            Map.entry(String.class, Scalar.STRING),
            Map.entry(byte[].class, Scalar.BYTES),
            Map.entry(long[].class, Scalar.PACKED_INT64),
            Map.entry(double[].class, Scalar.PACKED_DOUBLE),
            Map.entry(ZoneId.class, Scalar.ZONE));

    private static final Map<Class<?>, Holder> HOLDERS = Map.of(
            Optional.class, Holder.OPTIONAL,
            OptionalInt.class, Holder.OPTIONAL_INT,
            OptionalLong.class, Holder.OPTIONAL_LONG,
            OptionalDouble.class, Holder.OPTIONAL_DOUBLE,
            List.class, Holder.LIST,
            Set.class, Holder.SET,
            SortedSet.class, Holder.SORTED_SET,
            Map.class, Holder.MAP,
            SequencedMap.class, Holder.MAP,
            SortedMap.class, Holder.SORTED_MAP);

    private static final Map<Class<?>, ValueType> TYPES = new ConcurrentHashMap<>();

    /** An instant with the fields of Protobuf's {@code Timestamp}. */
    record Time(@Field(1) long seconds, @Field(2) int nanos) implements StandIn<Instant> {
        static Time of(Instant instant) {
            return new Time(instant.getEpochSecond(), instant.getNano());
        }

        @Override
        public Instant original() {
            return Instant.ofEpochSecond(seconds, nanos);
        }
    }

    /** A duration. Its nanoseconds are never negative. */
    record Span(@Field(1) long seconds, @Field(2) int nanos) implements StandIn<Duration> {
        static Span of(Duration duration) {
            return new Span(duration.getSeconds(), duration.getNano());
        }

        @Override
        public Duration original() {
            return Duration.ofSeconds(seconds, nanos);
        }
    }

    private Schemas() {}

    static ValueType of(Class<?> type) {
        ValueType known = TYPES.get(type);
        if (known != null) return known;
        ValueType found = find(type); // not within computeIfAbsent, because it may come here again
        TYPES.put(type, found);
        return found;
    }

    private static ValueType find(Class<?> type) {
        Scalar scalar = SCALARS.get(type);
        if (scalar != null) return scalar;
        if (type == Instant.class) return replaced(type, Time.class);
        if (type == Duration.class) return replaced(type, Span.class);
        if (type.isEnum()) return new ValueType.Constants(type, List.of(type.getEnumConstants()));
        if (type.isSealed()) return new MessageType.OfVariants(type);
        if (!type.isRecord())
            throw new IllegalArgumentException(type.getName() + " cannot be stored. Give it a StandIn");
        return new MessageType.OfRecord(type);
    }

    static FieldType field(RecordComponent component) {
        Field field = component.getAnnotation(Field.class);
        String name = component.getName();
        if (field == null)
            throw new IllegalArgumentException(
                    component.getDeclaringRecord().getName() + "." + name + " has no @Field");
        Holder holder = HOLDERS.getOrDefault(component.getType(), Holder.PLAIN);
        ValueType type = switch (holder) {
            case PLAIN -> item(component.getType(), field);
            case OPTIONAL_INT -> Scalar.INT32;
            case OPTIONAL_LONG -> Scalar.INT64;
            case OPTIONAL_DOUBLE -> Scalar.DOUBLE;
            case OPTIONAL, LIST, SET, SORTED_SET -> item(argument(component, 0), field);
            case MAP, SORTED_MAP ->
                new MessageType.OfEntry(
                        new FieldType(1, "key", Holder.PLAIN, of(argument(component, 0))),
                        new FieldType(2, "value", Holder.PLAIN, item(argument(component, 1), field)));
        };
        return new FieldType(field.value(), name, holder, type);
    }

    static FieldType variant(Class<?> type) {
        Field field = type.getAnnotation(Field.class);
        if (field == null) throw new IllegalArgumentException(type.getName() + " has no @Field");
        return new FieldType(field.value(), type.getSimpleName(), Holder.PLAIN, item(type, field));
    }

    static List<FieldType> withDistinctNumbers(Class<?> owner, List<FieldType> fields) {
        var numbers = new HashSet<Integer>();
        for (FieldType field : fields)
            if (field.number() < 1 || !numbers.add(field.number()))
                throw new IllegalArgumentException(
                        owner.getName() + "." + field.name() + " needs a positive number that no other field has");
        return List.copyOf(fields);
    }

    private static ValueType item(Class<?> type, Field field) {
        return field.as() == void.class ? of(type) : replaced(type, field.as());
    }

    private static ValueType replaced(Class<?> original, Class<?> standIn) {
        try {
            Method of = standIn.getDeclaredMethod("of", original);
            of.setAccessible(true);
            return new ValueType.Replaced(of(standIn), of);
        } catch (NoSuchMethodException missing) {
            throw new IllegalArgumentException(
                    standIn.getName() + " needs the method of(" + original.getName() + ")", missing);
        }
    }

    private static Class<?> argument(RecordComponent component, int index) {
        Type argument = ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[index];
        if (argument instanceof Class<?> plain) return plain;
        throw new IllegalArgumentException("The items of %s.%s cannot be stored. Put each into a record"
                .formatted(component.getDeclaringRecord().getName(), component.getName()));
    }

    /** The exception that a constructor or a stand-in has thrown. */
    static RuntimeException unchecked(ReflectiveOperationException failure) {
        if (failure instanceof InvocationTargetException && failure.getCause() instanceof Error error) throw error;
        return failure.getCause() instanceof RuntimeException own ? own : new IllegalStateException(failure);
    }
}
