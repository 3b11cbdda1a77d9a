package io.mobula.controlapi.metrics;

import io.micrometer.registry.otlp.OtlpMetricsSender;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.trace.HttpCollector;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts Micrometer's requests in the same way as spans are posted. Thread safety: any thread. */
final class MetricsSender implements OtlpMetricsSender {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsSender.class);

    private final HttpCollector collector;
    private long pausedUntilNanos = System.nanoTime();

    MetricsSender(HttpCollector collector) {
        this.collector = collector;
    }

    /** Sends nothing during a pause that the collector has asked for. The next push has the totals again. */
    @Override
    public synchronized void send(Request request) throws InterruptedException {
        if (System.nanoTime() - pausedUntilNanos < 0) return;
        try {
            collector.send(request.getMetricsData());
        } catch (IOException failure) {
            pausedUntilNanos = System.nanoTime() + RetryAfter.of(failure).toNanos();
            LOG.warn(
                    "The collector of metrics.otlp-endpoint may lack metrics: {}. Check the URL, the headers and the collector.",
                    failure.getMessage());
        }
    }
}
