package io.mobula.launch;

import io.mobula.api.spi.OptionalModules;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds and runs a program's main method as the Java launcher does: {@code main(String[])} before {@code main()},
 * static or not, but not private.
 */
public final class MainMethod {
    private final Class<?> named;
    private final Method method;

    /** @param named the class that the user named; it may inherit the method */
    private MainMethod(Class<?> named, Method method) {
        this.named = named;
        this.method = method;
    }

    public static MainMethod of(Class<?> type) throws NoSuchMethodException {
        return new MainMethod(
                type,
                find(type, String[].class)
                        .or(() -> find(type))
                        .orElseThrow(() -> new NoSuchMethodException(
                                type.getName() + " has no main method: declare static void main(String[] arguments)")));
    }

    private static Optional<Method> find(Class<?> type, Class<?>... parameters) {
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            Optional<Method> found = among(at.getDeclaredMethods(), parameters);
            if (found.isPresent()) return found;
        }
        return among(type.getMethods(), parameters); // includes the default methods of interfaces
    }

    private static Optional<Method> among(Method[] methods, Class<?>[] parameters) {
        return Arrays.stream(methods)
                .filter(method -> method.getName().equals("main")
                        && method.getReturnType() == void.class
                        && !Modifier.isPrivate(method.getModifiers())
                        && Arrays.equals(method.getParameterTypes(), parameters))
                .findFirst();
    }

    /** Runs the method. Its exceptions are thrown without the stack frames of this launcher. */
    public void run(String[] arguments) throws Throwable {
        try {
            method.setAccessible(true);
            Object[] values = method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments};
            Object receiver = Modifier.isStatic(method.getModifiers()) ? null : instance();
            method.invoke(receiver, values);
        } catch (InvocationTargetException thrown) {
            throw trimmed(withRemedy(thrown.getCause()));
        }
    }

    private Object instance() throws ReflectiveOperationException {
        Constructor<?> constructor = named.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    /** Adds the remedy if a class of an optional module is missing. */
    private static Throwable withRemedy(Throwable failure) {
        if (!(failure instanceof NoClassDefFoundError)) return failure;
        String name = String.valueOf(failure.getMessage());
        Optional<String> module = OptionalModules.of(name);
        if (module.isEmpty()) return failure;
        var explained = new NoClassDefFoundError(name + ". " + OptionalModules.remedy(List.of(module.get())));
        explained.setStackTrace(failure.getStackTrace());
        return explained;
    }

    private static Throwable trimmed(Throwable failure) {
        StackTraceElement[] frames = failure.getStackTrace();
        for (int i = 0; i < frames.length; i++) {
            if (frames[i].getClassName().startsWith("jdk.internal.reflect.")) {
                failure.setStackTrace(Arrays.copyOf(frames, i));
                break;
            }
        }
        return failure;
    }
}
