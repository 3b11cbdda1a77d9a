package io.mobula.serve;

import io.mobula.api.Emitter;
import io.mobula.serve.util.Sneaky;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls a public method of a deployed class, or its constructor, for a file of deployments.
 *
 * <p>Stored deployments refer to this record and to its methods {@link #create}, {@link #answer} and {@link #stream} by their names and types, so these must not change.
 */
record NamedMethod(Class<?> type, String name) {
    /** The input of a method without parameters. */
    record NoInput() {}

    private static final ClassValue<Map<String, List<Method>>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, List<Method>> computeValue(Class<?> type) {
            return Stream.of(type.getMethods())
                    .filter(method -> !method.isBridge() && !Modifier.isStatic(method.getModifiers()))
                    .filter(Method::trySetAccessible)
                    .collect(Collectors.groupingBy(Method::getName));
        }
    };

    /** Throws {@code IllegalArgumentException} if the class has no constructor without parameters. */
    static NamedMethod constructorOf(Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers())
                || Stream.of(type.getDeclaredConstructors()).noneMatch(one -> one.getParameterCount() == 0))
            throw new IllegalArgumentException(
                    type.getName()
                            + " needs a constructor without parameters. It can get files and settings from ReplicaContext.current()");
        return new NamedMethod(type, "new");
    }

    /** Throws {@code IllegalArgumentException} unless exactly one method has this name. */
    Method method() {
        List<Method> found = METHODS.get(type).getOrDefault(name, List.of());
        if (found.size() == 1) return found.getFirst();
        throw new IllegalArgumentException(type.getName() + " has "
                + (found.isEmpty() ? "no public method" : "several public methods") + " named " + name);
    }

    /** The class of the method's first parameter. */
    Class<?> input() {
        Class<?>[] parameters = method().getParameterTypes();
        return parameters.length == 0 ? NoInput.class : parameters[0];
    }

    Object create() throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        try {
            return constructor.newInstance();
        } catch (InvocationTargetException thrown) {
            throw Sneaky.rethrown(thrown.getTargetException());
        }
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // the file's reader has checked the type
    <O> O answer(Object replica, Object input) throws IllegalAccessException {
        return (O) (input instanceof NoInput ? invoke(replica) : invoke(replica, input));
    }

    void stream(Object replica, Object input, Emitter<Object> out) throws IllegalAccessException {
        var _ = invoke(replica, input, out);
    }

    private @Nullable Object invoke(Object replica, Object... arguments) throws IllegalAccessException {
        try {
            return method().invoke(replica, arguments);
        } catch (InvocationTargetException thrown) {
            throw Sneaky.rethrown(thrown.getTargetException());
        }
    }
}
