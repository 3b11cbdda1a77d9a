package io.mobula.trace;

import io.mobula.api.spi.TraceContext;
import io.mobula.system.LazyLogger;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and sets the current span in a program's own copy of the OpenTelemetry API. It calls the API's W3C propagator by
 * reflection, so it works with every version 1.x and with any class loader.
 *
 * <p>Thread safety: any thread.
 */
public final class ProgramSpans {
    private final Object propagator;
    private final Object emptyContext;
    private final Object getter;
    private final Object setter;
    private final Method currentContext;
    private final Method makeCurrent;
    private final Method inject;
    private final Method extract;

    private ProgramSpans(Class<?> w3c, ClassLoader loader) throws ReflectiveOperationException {
        Class<?> context = Class.forName("io.opentelemetry.context.Context", true, loader);
        Class<?> getterType = Class.forName("io.opentelemetry.context.propagation.TextMapGetter", true, loader);
        Class<?> setterType = Class.forName("io.opentelemetry.context.propagation.TextMapSetter", true, loader);
        propagator = w3c.getMethod("getInstance").invoke(null);
        emptyContext = context.getMethod("root").invoke(null);
        currentContext = context.getMethod("current");
        makeCurrent = context.getMethod("makeCurrent");
        inject = w3c.getMethod("inject", context, Object.class, setterType);
        extract = w3c.getMethod("extract", context, Object.class, getterType);
        getter = headerAccess(getterType);
        setter = headerAccess(setterType);
    }

    /** Empty if the classes of this loader do not include the API. */
    public static Optional<ProgramSpans> of(@Nullable ClassLoader classes) {
        ClassLoader loader = classes == null ? ClassLoader.getSystemClassLoader() : classes;
        String name = "io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator";
        try {
            return Optional.of(new ProgramSpans(Class.forName(name, true, loader), loader));
        } catch (ClassNotFoundException noApi) {
            return Optional.empty();
        } catch (ReflectiveOperationException | LinkageError unusable) {
            LazyLogger.of(ProgramSpans.class)
                    .warn(
                            "The program's spans are not connected with Mobula's: its OpenTelemetry API failed",
                            unusable);
            return Optional.empty();
        }
    }

    /** Implements the API's getter or setter for headers in a map. */
    @SuppressWarnings("unchecked")
    private static Object headerAccess(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            var headers = (Map<Object, Object>) arguments[0];
            return switch (method.getName()) {
                case "get" -> headers.get(arguments[1]);
                case "set" -> headers.put(arguments[1], arguments[2]);
                case "keys" -> headers.keySet();
                default -> throw new UnsupportedOperationException(method.toString());
            };
        });
    }

    public Optional<TraceContext> current() {
        var headers = new HashMap<String, String>();
        call(inject, propagator, call(currentContext, null), headers, setter);
        return TraceContext.ofHeaders(name -> Optional.ofNullable(headers.get(name)));
    }

    /** Makes the span, or none, the current one of this thread. The returned action restores the earlier one. */
    public Runnable enter(Optional<TraceContext> span) {
        Object context = emptyContext;
        if (span.isPresent()) {
            var headers = Map.of(
                    "traceparent",
                    span.get().traceparent(),
                    "tracestate",
                    span.get().state());
            context = call(extract, propagator, emptyContext, headers, getter);
        }
        var scope = (AutoCloseable) call(makeCurrent, context);
        return () -> {
            try {
                scope.close();
            } catch (Exception failed) {
                throw new IllegalStateException("The OpenTelemetry API could not restore its context", failed);
            }
        };
    }

    private static Object call(Method method, @Nullable Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("The OpenTelemetry API failed in " + method.getName(), failed);
        }
    }
}
