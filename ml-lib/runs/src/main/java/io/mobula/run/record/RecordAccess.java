package io.mobula.run.record;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;

/**
 * Takes the records of one class apart, and makes new ones.
 *
 * <p>It reads fields through variable handles. Calling accessors by reflection would make the JVM generate classes for
 * each of them, which every new program would pay for.
 */
final class RecordAccess {
    final RecordComponent[] components;
    private final Class<?>[] types;
    private final VarHandle[] fields;
    private final Constructor<?> constructor;

    RecordAccess(Class<?> type) {
        components = type.getRecordComponents();
        types = new Class<?>[components.length];
        fields = new VarHandle[components.length];
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                fields[i] = lookup.findVarHandle(type, components[i].getName(), types[i]);
            }
            constructor = type.getDeclaredConstructor(types);
        } catch (ReflectiveOperationException impossible) {
            throw Schemas.unchecked(impossible);
        }
        constructor.setAccessible(true);
    }

    /** A handle needs no generated code only if it is called with its own primitive type. */
    Object component(Object record, int index) {
        VarHandle field = fields[index];
        Class<?> type = types[index];
        if (type == long.class) return (long) field.get(record);
        if (type == int.class) return (int) field.get(record);
        if (type == boolean.class) return (boolean) field.get(record);
        if (type == double.class) return (double) field.get(record);
        return field.get(record);
    }

    Object make(Object[] components) {
        try {
            return constructor.newInstance(components);
        } catch (ReflectiveOperationException failure) {
            throw Schemas.unchecked(failure);
        }
    }
}
