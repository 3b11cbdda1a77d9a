package io.mobula.system;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Handles signals that otherwise end the JVM. Calls {@code sun.misc.Signal} by reflection, because javac warns about a direct use. */
public final class Signals {
    private Signals() {}

    /**
     * From now on, calls {@code action} on a new thread at each signal. Child processes do not inherit this.
     *
     * @param name such as {@code TERM}
     * @throws ReflectiveOperationException if this JVM cannot handle the signal, as with the flag {@code -Xrs}
     */
    @SuppressWarnings("ReferenceEquality") // a handler equals only itself
    public static void handle(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        InvocationHandler calls = (proxy, method, arguments) -> switch (method.getName()) {
            case "handle" -> {
                action.run();
                yield null;
            }
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "SIG" + name + " handler";
        };
        Object ours = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, calls);
        signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance(name), ours);
    }
}
