package io.mobula.python.remote;

import io.mobula.python.PythonException;
import io.mobula.python.values.Received;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * A method that Python can call by its name: one that is neither private nor static, and is not inherited from {@code Object}.
 *
 * @param parameters with the type arguments that the actor's class gives to its supertypes
 */
record JavaMethod(Method method, List<JavaType> parameters) {
    private static final ClassValue<List<JavaMethod>> OF_CLASS = new ClassValue<>() {
        @Override
        protected List<JavaMethod> computeValue(Class<?> type) {
            return all(type);
        }
    };

    private static List<JavaMethod> all(Class<?> type) {
        var declared = new ArrayList<Method>();
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass())
            declared.addAll(List.of(owner.getDeclaredMethods()));
        declared.addAll(List.of(type.getMethods()));
        TypeFactory types = TypeFactory.createDefaultInstance();
        var bySignature = new HashMap<List<?>, JavaMethod>(); // an overridden method is no overload
        for (Method method : declared) {
            if (!isOffered(method)) continue;
            JavaType owner = types.constructType(type).findSuperType(method.getDeclaringClass());
            List<JavaType> parameters = Stream.of(method.getGenericParameterTypes())
                    .map(parameter -> types.resolveMemberType(parameter, owner.getBindings()))
                    .toList();
            bySignature.putIfAbsent(
                    List.of(
                            method.getName(),
                            parameters.stream().map(JavaType::getRawClass).toList()),
                    new JavaMethod(method, parameters));
        }
        return List.copyOf(bySignature.values());
    }

    private static boolean isOffered(Method method) {
        return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
                && !method.isSynthetic()
                && method.getDeclaringClass() != Object.class
                && method.trySetAccessible();
    }

    /** Calls the only method of this name that the arguments fit. */
    static @Nullable Object call(Object actor, String name, List<?> arguments) throws Exception {
        var fitting = new HashMap<JavaMethod, List<?>>();
        var misfits = new ArrayList<String>();
        for (JavaMethod overload : named(actor.getClass(), name)) {
            try {
                fitting.put(overload, overload.bind(arguments));
            } catch (PythonException misfit) {
                misfits.add(misfit.summary());
            }
        }
        if (fitting.isEmpty()) throw unfit(misfits.stream().sorted().collect(Collectors.joining("\n")));
        if (fitting.size() > 1)
            throw unfit("The arguments fit several methods: %s. Give these methods different names"
                    .formatted(listed(fitting.keySet().stream().map(JavaMethod::toString))));
        var only = fitting.entrySet().iterator().next();
        try {
            return only.getKey().method.invoke(actor, only.getValue().toArray());
        } catch (InvocationTargetException wrapper) {
            if (wrapper.getCause() instanceof Error error) throw error;
            throw wrapper.getCause() instanceof Exception thrown ? thrown : wrapper;
        }
    }

    private static List<JavaMethod> named(Class<?> type, String name) {
        List<JavaMethod> all = OF_CLASS.get(type);
        List<JavaMethod> found =
                all.stream().filter(one -> one.method.getName().equals(name)).toList();
        if (!found.isEmpty()) return found;
        throw new PythonException(
                PythonException.Code.PYTHON_TARGET_NOT_FOUND,
                "The Java class %s has no method '%s'. It has: %s"
                        .formatted(type.getName(), name, listed(all.stream().map(one -> one.method.getName()))),
                null);
    }

    private List<?> bind(List<?> arguments) {
        if (arguments.size() != parameters.size())
            throw unfit("The number of arguments is %d, but %s takes %d"
                    .formatted(arguments.size(), this, parameters.size()));
        var bound = new ArrayList<@Nullable Object>();
        for (int i = 0; i < arguments.size(); i++) {
            JavaType parameter = parameters.get(i);
            Type type = parameter.hasGenericTypes() ? parameter : parameter.getRawClass();
            bound.add(new Received(arguments.get(i)).as(type, "Argument " + (i + 1) + " of " + this));
        }
        return bound;
    }

    private static PythonException unfit(String message) {
        return new PythonException(PythonException.Code.PYTHON_VALUE_UNFIT, message, null);
    }

    private static String listed(Stream<String> names) {
        return names.distinct().sorted().collect(Collectors.joining(", "));
    }

    /** For example {@code add(String, int)}. */
    @Override
    public String toString() {
        return parameters.stream()
                .map(type -> type.getRawClass().getSimpleName())
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }
}
