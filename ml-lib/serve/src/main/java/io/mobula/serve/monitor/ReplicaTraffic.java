package io.mobula.serve.monitor;

import io.mobula.serve.ServeStatus;
import io.mobula.serve.core.Histogram;
import io.mobula.serve.core.Window;

/** Counts the requests that a replica has run, with their durations. Thread safety: none. */
public final class ReplicaTraffic {
    private static final double NANOS_PER_MILLI = 1e6;

    private final Window window = new Window(System.nanoTime());
    private final Histogram durations = new Histogram();
    private long requests;
    private long errors;

    /** Adds the requests of one call. */
    public void add(int count, int failed, long beganNanos, long nowNanos) {
        requests += count;
        errors += failed;
        for (int i = 0; i < count; i++) {
            durations.record(nowNanos - beganNanos);
            if (i < failed) window.failed(nowNanos - beganNanos, nowNanos);
            else window.ended(nowNanos - beganNanos, nowNanos);
        }
    }

    public ServeStatus.Traffic toStatus() {
        Window.Rates rates = window.rates(System.nanoTime());
        return new ServeStatus.Traffic(
                requests,
                errors,
                rates.perSecond(),
                rates.errorsPerSecond(),
                rates.p50Nanos() / NANOS_PER_MILLI,
                rates.p99Nanos() / NANOS_PER_MILLI);
    }

    public RequestCounts counts() {
        return new RequestCounts(errors, durations.toPairs());
    }
}
