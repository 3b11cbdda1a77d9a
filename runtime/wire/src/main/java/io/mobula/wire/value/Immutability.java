package io.mobula.wire.value;

import java.lang.annotation.Annotation;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Set;

/** Decides whether all values of a type are deeply immutable. */
public final class Immutability {
    private Immutability() {}

    /** Whether the codec shares the objects of exactly this class, and does not copy them. */
    public static boolean ofAllValues(Class<?> type) {
        return Enum.class.isAssignableFrom(type) || Forms.isSimple(type) || byType(type);
    }

    /** Whether the type is a primitive, an enum, an immutable final class of the JDK, or a record of such types. */
    static boolean byType(Class<?> type) {
        return byType(type, new HashSet<>());
    }

    private static boolean byType(Class<?> type, Set<Class<?>> within) {
        if (type.isPrimitive() || type.isEnum() || SimpleForms.isSimpleAndFinal(type)) return true;
        // A recursive record may contain one part many times, so its identity must be tracked.
        if (!type.isRecord() || !within.add(type)) return false;
        for (RecordComponent part : type.getRecordComponents()) if (!byType(part.getType(), within)) return false;
        within.remove(type);
        return true;
    }

    /** Whether the class has a runtime annotation named {@code Immutable}, from any package. */
    static boolean isAnnotated(Class<?> type) {
        for (Annotation annotation : type.getAnnotations()) {
            if (annotation.annotationType().getSimpleName().equals("Immutable")) return true;
        }
        return false;
    }
}
