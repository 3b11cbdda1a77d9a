package io.mobula.data.value;

import static java.lang.invoke.MethodHandles.arrayElementGetter;
import static java.lang.invoke.MethodHandles.arrayElementSetter;
import static java.lang.invoke.MethodHandles.dropArguments;
import static java.lang.invoke.MethodHandles.filterArguments;
import static java.lang.invoke.MethodHandles.foldArguments;
import static java.lang.invoke.MethodHandles.insertArguments;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the records of one class from columns, and takes them apart. Method handles do it without boxing. */
public final class RecordShape {
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            try {
                return new RecordShape(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        "Cannot use the record " + type.getName() + ". Open its package in module-info.java", e);
            }
        }
    };

    private final List<RecordComponent> components;
    private final List<String> names;
    private final List<Conversion> conversions;

    /** {@code (Object[] columns, int row) -> Object} */
    final MethodHandle build;

    /** {@code (Object[] columns, int row, Object record) -> void} */
    final MethodHandle scatter;

    /** {@code (Object record) -> Object}, for each component that is not primitive. */
    private final List<MethodHandle> references = new ArrayList<>();

    private RecordShape(Class<?> type) throws ReflectiveOperationException {
        components = List.of(type.getRecordComponents());
        names = components.stream().map(RecordComponent::getName).toList();
        conversions = components.stream()
                .map(component -> Conversion.to(component.getGenericType()))
                .toList();
        Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        var lookup = MethodHandles.lookup();
        MethodHandle constructor = lookup.unreflectConstructor(opened(type.getDeclaredConstructor(types)));
        MethodHandle building = dropArguments(constructor, types.length, Object[].class, int.class);
        MethodHandle scattering = MethodHandles.empty(methodType(void.class, Object[].class, int.class, type));
        for (int i = types.length - 1; i >= 0; i--) {
            Class<?> array = types[i].arrayType();
            MethodHandle column =
                    insertArguments(arrayElementGetter(Object[].class), 1, i).asType(methodType(array, Object[].class));
            MethodHandle accessor = lookup.unreflect(opened(components.get(i).getAccessor()));
            building = foldArguments(building, i, filterArguments(arrayElementGetter(array), 0, column));
            scattering =
                    foldArguments(scattering, filterArguments(arrayElementSetter(array), 0, column, null, accessor));
            if (!types[i].isPrimitive()) references.add(accessor.asType(methodType(Object.class, Object.class)));
        }
        build = building.asType(methodType(Object.class, Object[].class, int.class));
        scatter = scattering.asType(methodType(void.class, Object[].class, int.class, Object.class));
    }

    private static <T extends AccessibleObject> T opened(T member) {
        member.trySetAccessible();
        return member;
    }

    public static RecordShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    public List<RecordComponent> components() {
        return components;
    }

    public List<String> names() {
        return names;
    }

    /** Converts a column to the array that {@link #build} needs for this component. */
    public Object convert(int component, Object column) {
        return conversions.get(component).applyToAll(column);
    }

    public Object[] build(Object[] columns, int count) {
        Object[] records = new Object[count];
        try {
            for (int row = 0; row < count; row++) records[row] = (Object) build.invokeExact(columns, row);
        } catch (Throwable e) {
            throw unchecked(e);
        }
        return records;
    }

    /** One array for each component. */
    public Object[] columns(@Nullable Object[] records) {
        int count = records.length;
        Object[] columns = newColumns(count);
        try {
            for (int row = 0; row < count; row++) scatter.invokeExact(columns, row, records[row]);
        } catch (Throwable e) {
            throw unchecked(e);
        }
        return columns;
    }

    Object[] newColumns(int count) {
        return components.stream()
                .map(component -> Array.newInstance(component.getType(), count))
                .toArray();
    }

    Object from(Fields fields) {
        Object[] columns = new Object[names.size()];
        for (int i = 0; i < columns.length; i++) {
            String name = names.get(i);
            if (!fields.containsKey(name)) {
                List<String> present = List.copyOf(fields.keySet());
                int position = Conversion.indexOf(present, name);
                if (position < 0)
                    throw new Mismatch("it has no field " + name + ", only " + present + ". Rename the component");
                name = present.get(position);
            }
            try {
                columns[i] = convert(i, new Object[] {fields.get(name)});
            } catch (Mismatch e) {
                throw e.inField(name);
            }
        }
        return build(columns, 1)[0];
    }

    Map<String, @Nullable Object> asMap(Object record) {
        Object[] columns = columns(new Object[] {record});
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (int i = 0; i < columns.length; i++) values.put(names.get(i), AnyArray.get(columns[i], 0));
        return values;
    }

    /** The approximate bytes of the texts, arrays and lists in a record. */
    public long bytes(Object record) {
        long bytes = 0;
        try {
            for (int i = 0; i < references.size(); i++)
                bytes += Sizes.of((Object) references.get(i).invokeExact(record));
        } catch (Throwable e) {
            throw unchecked(e);
        }
        return bytes;
    }

    /** The constructors and accessors of records cannot declare checked exceptions. */
    private static RuntimeException unchecked(Throwable e) {
        if (e instanceof Error error) throw error;
        return e instanceof RuntimeException same ? same : new IllegalStateException(e);
    }
}
