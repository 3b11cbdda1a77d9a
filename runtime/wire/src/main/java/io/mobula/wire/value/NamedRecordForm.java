package io.mobula.wire.value;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a record with the names of its components, so that a reader's record may have them in another order, or more of them. */
final class NamedRecordForm extends Form {
    static final Form INSTANCE = new NamedRecordForm();

    private static final String REMEDY = "Load it with the classes that wrote it";

    private NamedRecordForm() {}

    @Override
    void write(Encoder out, Object value) {
        Class<?> type = value.getClass();
        RecordComponent[] components = type.getRecordComponents();
        out.sink.u8(Tag.NAMED_RECORD);
        out.writeClass(type);
        out.sink.count(components.length);
        for (RecordComponent component : components) {
            out.name(component.getName());
            try {
                out.write(valueOf(component, value));
            } catch (Unshippable refusal) {
                throw refusal.field(type, component.getName());
            }
        }
    }

    private static @Nullable Object valueOf(RecordComponent component, Object of) {
        try {
            var _ = component.getAccessor().trySetAccessible();
            return component.getAccessor().invoke(of);
        } catch (InvocationTargetException thrown) {
            throw Unshippable.of("its accessor threw " + thrown.getCause(), "Fix the accessor");
        } catch (IllegalAccessException closed) {
            throw Unshippable.of(
                    "its record is closed", "Add `opens " + of.getClass().getPackageName() + ";` to its module-info");
        }
    }

    @Override
    Object read(Decoder in, int handle) {
        Class<?> type = in.readClass();
        if (!type.isRecord()) throw Unshippable.of(type.getName() + " is no longer a record", REMEDY);
        Map<String, @Nullable Object> stored = new HashMap<>();
        for (int left = in.source.count(2); left > 0; left--) stored.put(in.name(), in.read());
        List<RecordComponent> added = new ArrayList<>(Arrays.asList(type.getRecordComponents()));
        List<RecordComponent> known = added.stream()
                .filter(part -> stored.containsKey(part.getName()))
                .toList();
        added.removeAll(known);
        Object[] arguments =
                known.stream().map(part -> stored.remove(part.getName())).toArray();
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    known.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            if (!stored.isEmpty())
                throw Unshippable.of(type.getName() + " has no component " + stored.keySet() + " any more", REMEDY);
            return construct(constructor, arguments);
        } catch (NoSuchMethodException none) {
            throw Unshippable.of(
                    "it was written before " + type.getName() + " had a component "
                            + added.getFirst().getName(),
                    "Add a constructor that takes the earlier components in their order");
        }
    }

    private static Object construct(Constructor<?> constructor, @Nullable Object[] arguments) {
        String type = constructor.getDeclaringClass().getName();
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException refused) {
            throw Unshippable.of("the constructor of " + type + " refuses it: " + refused.getCause(), REMEDY);
        } catch (ReflectiveOperationException | IllegalArgumentException changed) {
            throw Unshippable.of("a component of " + type + " has another type now", REMEDY);
        }
    }

    @Override
    Object copy(Copier copier, Object value) {
        throw new IllegalStateException("archived values are not copied");
    }
}
