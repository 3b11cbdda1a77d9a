package io.mobula.wire.value;

import io.mobula.api.Restorable;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a stored object whose collections have items of another type than its class declares by now. The stored bytes
 * do not show a change from {@code Set<Integer>} to {@code Set<Long>}, after which no lookup would find anything.
 */
public final class ItemTypes {
    /** @param restored the parameter of each {@link Restorable#restore} */
    private record Declared(Type snapshot, List<Class<?>> restored) {
        boolean takes(Object state) {
            return restored.isEmpty() || restored.stream().anyMatch(type -> type.isInstance(state));
        }
    }

    private static final ClassValue<Declared> SNAPSHOT_TYPES = new ClassValue<>() {
        @Override
        protected Declared computeValue(Class<?> actor) {
            try {
                List<Class<?>> restored = Stream.of(actor.getMethods())
                        .filter(method -> method.getName().equals("restore")
                                && method.getParameterCount() == 1
                                && !method.isBridge())
                        .<Class<?>>map(method -> method.getParameterTypes()[0])
                        .toList();
                return new Declared(actor.getMethod("snapshot").getGenericReturnType(), restored);
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    };

    private ItemTypes() {}

    static void check(FieldsForm form, Object object) {
        for (FieldAccessor field : form.accessors) {
            if (!isContainer(field.type())) continue;
            Object value = field.value(object);
            if (value != null && !fits(value, field))
                throw EarlierForm.refusal(
                        form.type,
                        "the items in its field %s do not fit the type %s"
                                .formatted(field.name(), field.genericType().getTypeName()),
                        "Restore the type, and add a field with another name for the new one. If the class is unchanged, correct the unchecked cast that fills the field");
        }
    }

    /** Checks a snapshot against the types that the actor's {@code restore} and {@code snapshot} declare. */
    public static void checkSnapshot(Class<?> actor, Object snapshot) {
        Declared declared = SNAPSHOT_TYPES.get(actor);
        boolean hasItems = snapshot instanceof Collection || snapshot instanceof Map || snapshot instanceof Optional;
        if (!declared.takes(snapshot) || (hasItems && !fits(snapshot, declared.snapshot)))
            throw EarlierForm.refusal(
                    actor, "its snapshot does not fit the type " + declared.snapshot.getTypeName(), "Restore the type");
    }

    /** Checks a value of a saved map against the type of the actor's field that holds the map. */
    public static void checkMapValue(Field map, Object value) {
        if (map.getGenericType() instanceof ParameterizedType declared
                && !fits(value, declared.getActualTypeArguments()[1]))
            throw EarlierForm.refusal(
                    map.getDeclaringClass(),
                    "a value of the saved map in its field %s does not fit the type %s"
                            .formatted(map.getName(), declared.getActualTypeArguments()[1].getTypeName()),
                    "Restore the type, and add a saved map with another name for the new one");
    }

    private static boolean isContainer(Class<?> type) {
        return (type == Optional.class || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
                && Forms.isJdk(type);
    }

    private static boolean fits(Object value, FieldAccessor field) {
        try {
            return fits(value, field.genericType());
        } catch (TypeNotPresentException _) {
            return true; // an empty collection needs no class for its items
        }
    }

    private static boolean fits(Object value, Type type) {
        return switch (type) {
            case Class<?> plain -> plain.isInstance(value);
            case WildcardType wildcard -> fits(value, wildcard.getUpperBounds()[0]);
            case ParameterizedType generic
            when generic.getRawType() instanceof Class<?> raw ->
                raw.isInstance(value) && (!isContainer(raw) || itemsFit(value, generic.getActualTypeArguments()));
            default -> true;
        };
    }

    /** Plain values of a map are left out: settings are often cast to such a map, and a wrong one fails at its use. */
    private static boolean itemsFit(Object container, Type[] types) {
        return switch (container) {
            case Map<?, ?> map
            when types.length == 2 ->
                anyFits(map.keySet(), types[0]) && (types[1] instanceof Class || anyFits(map.values(), types[1]));
            case Collection<?> items -> anyFits(items, types[0]);
            case Optional<?> optional -> optional.isEmpty() || fits(optional.get(), types[0]);
            default -> true;
        };
    }

    /** One fitting item is enough. That is quick, and allows the mixed contents that an unchecked cast can give. */
    private static boolean anyFits(Collection<?> items, Type type) {
        boolean hasItem = false;
        for (Object item : items) {
            if (item != null && fits(item, type)) return true;
            hasItem |= item != null;
        }
        return !hasItem;
    }
}
