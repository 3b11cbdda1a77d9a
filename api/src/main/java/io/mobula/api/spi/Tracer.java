package io.mobula.api.spi;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets a library add its spans to the traces of the runtime. The default methods are those of a process that sends no
 * traces.
 *
 * <p>Thread safety: any thread. No method waits for the collector.
 */
public interface Tracer {
    Tracer OFF = new Tracer() {};

    /** The tracer of the session's job in this process. */
    static Tracer of(Mobula session) {
        return Providers.get().tracer(session);
    }

    /** The tracer of the job that holds the handle. */
    static Tracer of(ActorHandle<?> handle) {
        return Providers.get().tracer(handle);
    }

    default boolean isOn() {
        return false;
    }

    /** The span that the calling thread works for: one of Mobula, or one that the program has made current. */
    default Optional<TraceContext> current() {
        return Optional.empty();
    }

    /** The context of the first span of a new trace. Processes with the same settings sample the same ids. */
    default TraceContext root(long traceHigh, long traceLow, long span) {
        return new TraceContext(traceHigh, traceLow, span, false, "");
    }

    /** The context of a new span with random ids. Without a parent it begins a trace. */
    default TraceContext childOf(Optional<TraceContext> parent) {
        long span = TraceContext.randomId();
        return parent.isPresent()
                ? parent.get().withSpan(span)
                : root(TraceContext.randomId(), TraceContext.randomId(), span);
    }

    /** Runs work on this thread with the given span as the current one, or without any. */
    default <R extends @Nullable Object, X extends Throwable> R within(
            Optional<TraceContext> span, ScopedValue.CallableOp<R, X> work) throws X {
        return work.call();
    }

    /** Sends the span to the collector soon, if its trace is sampled. */
    default void record(TraceSpan span) {}
}
