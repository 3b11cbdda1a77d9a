package io.mobula.attach.message;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to Protobuf messages and back. The component {@code usedBytes} is the field {@code used_bytes}. A
 * component that is a record and has no field of its own puts its components into the same message. An empty
 * {@code Optional} is an absent field, and an enum is the value of the same name.
 *
 * <p>Failure: {@code IllegalArgumentException} for a message with an unknown value; {@code IllegalStateException} for a
 * record that does not fit its message, which is a bug.
 */
final class RecordProtos {
    private final Map<Class<?>, Conversion> conversions = new LinkedHashMap<>();
    private final Map<String, String> fieldNames = new LinkedHashMap<>();
    private final Map<String, Object> unsent = new LinkedHashMap<>();
    private final Map<Class<?>, Layout> layouts = new ConcurrentHashMap<>();

    private record Conversion(Function<Object, ?> encode, Function<Object, ?> decode) {}

    /** @param element the type of the component, or of its elements if it is a list or an {@code Optional} */
    private record Part(
            String name,
            Method accessor,
            Class<?> element,
            @Nullable FieldDescriptor field) {}

    private record Layout(Constructor<?> constructor, List<Part> parts) {}

    /** Sets the conversion of a type that the rules do not cover. Like all settings, it must precede the first use. */
    <T, P> RecordProtos converting(Class<T> type, Function<T, P> encode, Class<P> proto, Function<P, T> decode) {
        conversions.put(type, new Conversion(encode.compose(type::cast), decode.compose(proto::cast)));
        return this;
    }

    /** Sends an enum as a number. */
    <E extends Enum<E>> RecordProtos numbering(Class<E> type, ToIntFunction<E> code) {
        List<E> all = List.of(type.getEnumConstants());
        return converting(
                type,
                code::applyAsInt,
                Integer.class,
                number -> all.stream()
                        .filter(each -> code.applyAsInt(each) == number)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "number " + number + " is not one of the " + all.size() + " known values")));
    }

    /** Names the field of a component whose own name differs. */
    RecordProtos naming(Class<? extends Record> type, String component, String field) {
        fieldNames.put(type.getName() + "." + component, field);
        return this;
    }

    /** Does not send a component. The receiver gets this value. */
    RecordProtos leavingOut(Class<? extends Record> type, String component, Object value) {
        unsent.put(type.getName() + "." + component, value);
        return this;
    }

    <B extends Message.Builder> B encode(Record value, B message) {
        for (Part part : layout(value.getClass(), message.getDefaultInstanceForType()).parts) {
            if (unsent.containsKey(part.name)) continue;
            Object given = call(() -> part.accessor.invoke(value));
            FieldDescriptor field = part.field;
            if (field == null) {
                var _ = encode((Record) given, message);
                continue;
            }
            switch (given) {
                case List<?> list ->
                    list.forEach(each -> message.addRepeatedField(field, encode(each, message, field)));
                case Map<?, ?> map ->
                    map.forEach((key, each) -> {
                        Message.Builder entry = message.newBuilderForField(field);
                        List<FieldDescriptor> pair = field.getMessageType().getFields();
                        entry.setField(pair.getFirst(), key).setField(pair.getLast(), each);
                        message.addRepeatedField(field, entry.build());
                    });
                case Optional<?> optional ->
                    optional.ifPresent(one -> message.setField(field, encode(one, message, field)));
                default -> message.setField(field, encode(given, message, field));
            }
        }
        return message;
    }

    private Object encode(Object value, Message.Builder parent, FieldDescriptor field) {
        Conversion own = conversions.get(value instanceof Enum<?> one ? one.getDeclaringClass() : value.getClass());
        if (own != null) return own.encode.apply(value);
        return switch (value) {
            case Record nested ->
                encode(nested, parent.newBuilderForField(field)).build();
            case Enum<?> constant -> field.getEnumType().findValueByName(constant.name());
            default -> value;
        };
    }

    <R> R decode(Message message, Class<R> type) {
        Layout layout = layout(type, message);
        Object[] values =
                layout.parts.stream().map(part -> decode(message, part)).toArray();
        return type.cast(call(() -> layout.constructor.newInstance(values)));
    }

    private Object decode(Message message, Part part) {
        FieldDescriptor field = part.field;
        if (field == null) return unsent.containsKey(part.name) ? unsent.get(part.name) : decode(message, part.element);
        Object sent = message.getField(field);
        if (field.isMapField()) {
            var map = new LinkedHashMap<Object, Object>();
            for (Object entry : (List<?>) sent)
                map.put(((MapEntry<?, ?>) entry).getKey(), ((MapEntry<?, ?>) entry).getValue());
            return map;
        }
        if (field.isRepeated())
            return ((List<?>) sent)
                    .stream().map(each -> decodeValue(each, part.element)).toList();
        if (part.accessor.getReturnType() != Optional.class) return decodeValue(sent, part.element);
        return message.hasField(field) ? Optional.of(decodeValue(sent, part.element)) : Optional.empty();
    }

    private Object decodeValue(Object sent, Class<?> type) {
        Conversion own = conversions.get(type);
        if (own != null) return own.decode.apply(sent);
        return switch (sent) {
            case Message nested -> decode(nested, type);
            case EnumValueDescriptor value ->
                Arrays.stream(type.getEnumConstants())
                        .filter(each -> ((Enum<?>) each).name().equals(value.getName()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(value.getName() + " is not known"));
            default -> sent;
        };
    }

    private Layout layout(Class<?> record, Message message) {
        return layouts.computeIfAbsent(record, _ -> {
            RecordComponent[] components = record.getRecordComponents();
            Class<?>[] types =
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return new Layout(
                    (Constructor<?>) call(() -> record.getDeclaredConstructor(types)),
                    Arrays.stream(components).map(each -> part(each, message)).toList());
        });
    }

    private Part part(RecordComponent component, Message message) {
        String name = component.getDeclaringRecord().getName() + "." + component.getName();
        String usual = component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(fieldNames.getOrDefault(name, usual));
        if (field == null && !component.getType().isRecord() && !unsent.containsKey(name))
            throw new IllegalStateException(
                    name + " has no field in " + message.getClass().getName());
        Class<?> element = component.getGenericType() instanceof ParameterizedType generic
                ? (Class<?>) generic.getActualTypeArguments()[0]
                : component.getType();
        return new Part(name, component.getAccessor(), element, field);
    }

    private interface Reflection {
        Object call() throws ReflectiveOperationException;
    }

    private static Object call(Reflection reflection) {
        try {
            return reflection.call();
        } catch (ReflectiveOperationException failure) {
            if (failure instanceof InvocationTargetException && failure.getCause() instanceof RuntimeException refusal)
                throw refusal;
            throw new IllegalStateException(failure);
        }
    }
}
