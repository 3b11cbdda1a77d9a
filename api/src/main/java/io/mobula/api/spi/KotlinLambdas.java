package io.mobula.api.spi;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the lambdas of Kotlin's compiler, without a dependency on Kotlin.
 *
 * <p>Most become a static method, such as {@code main$lambda$0}. A lambda for a parameter with {@code ? super}, as in
 * every call of an actor, becomes a class instead, and so does one in an inline function. That class is like a record:
 * it has a final field for each captured value, and a constructor that takes them in the same order.
 */
final class KotlinLambdas {
    private static final String IN_METHOD_NAME = "$lambda$";
    /** The kind in {@code kotlin.Metadata} of a class that is not declared in the source. */
    private static final Integer SYNTHETIC_CLASS = 3;

    private static final ClassValue<Boolean> IS_LAMBDA = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            if (type.getSuperclass() != Object.class || !type.getName().contains("$")) return false;
            for (Annotation annotation : type.getDeclaredAnnotations())
                if (annotation.annotationType().getName().equals("kotlin.Metadata"))
                    return SYNTHETIC_CLASS.equals(call(annotation.annotationType(), "k", annotation));
            return false;
        }
    };

    private KotlinLambdas() {}

    static boolean isMethod(BodyCode code) {
        return code.name().contains(IN_METHOD_NAME);
    }

    static boolean isClass(Class<?> type) {
        return IS_LAMBDA.get(type);
    }

    /** The function around a lambda that is a method, such as {@code main}. */
    static String functionAround(BodyCode code) {
        return code.name().substring(0, code.name().indexOf(IN_METHOD_NAME));
    }

    /** The place of a lambda that is a class: {@code Shop.main} for {@code com.acme.Shop$main$1}. */
    static String place(Class<?> lambda) {
        return lambda.getName()
                .replaceAll(".*\\.|\\$(\\d|\\$|lambda\\$|sam\\$).*", "")
                .replace('$', '.');
    }

    /** The name in the source of a variable that a method captures, such as {@code $count} or {@code this$0}. */
    static String variable(String parameter) {
        return parameter.replaceAll("^\\$|\\$0$", "");
    }

    static List<Field> capturedFields(Class<?> lambda) {
        return Stream.of(lambda.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** For {@code Config::rate}, Kotlin makes a lambda that holds only an object which describes the property. */
    static Optional<String> propertyName(@Nullable Object[] held) {
        Object only = held.length == 1 ? held[0] : null;
        if (only == null) return Optional.empty();
        for (Class<?> type = only.getClass(); type != null; type = type.getSuperclass())
            if (type.getName().equals("kotlin.jvm.internal.PropertyReference"))
                return Optional.of(String.valueOf(call(type, "getName", only)));
        return Optional.empty();
    }

    private static Object call(Class<?> type, String getter, Object receiver) {
        try {
            return type.getMethod(getter).invoke(receiver);
        } catch (ReflectiveOperationException failed) {
            throw new LinkageError("Could not call " + type.getName() + "." + getter + "()", failed);
        }
    }
}
