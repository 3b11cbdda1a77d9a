package io.mobula.node;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/** Reaches the fields of the JDK in which an executor must look like its program's JVM (ADR 144). */
final class JdkFields {
    private final Class<?> type = Class.forName("sun.misc.Unsafe");
    private final Object unsafe;

    JdkFields() throws ReflectiveOperationException {
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        unsafe = instance.get(null);
    }

    /** @param owner the class of a static field */
    Object get(Object owner, Field field) throws ReflectiveOperationException {
        return type.getMethod("getObject", Object.class, long.class).invoke(unsafe, owner, offset(field));
    }

    void set(Object owner, Field field, Object value) throws ReflectiveOperationException {
        type.getMethod("putObjectVolatile", Object.class, long.class, Object.class)
                .invoke(unsafe, owner, offset(field), field.getType().cast(value));
    }

    private Object offset(Field field) throws ReflectiveOperationException {
        String method = Modifier.isStatic(field.getModifiers()) ? "staticFieldOffset" : "objectFieldOffset";
        return type.getMethod(method, Field.class).invoke(unsafe, field);
    }
}
