package io.mobula.trace;

import io.mobula.api.spi.TraceSpan;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Sends the spans of one process to a collector, in batches and on a thread of its own. Drops spans while its queue is
 * full.
 *
 * <p>Thread safety: any thread. Only {@link #close} waits, and only briefly.
 */
public final class SpanExporter implements AutoCloseable {
    static final int MOST_QUEUED = 32_768;
    private static final int BATCH_SPANS = 512;
    private static final int MOST_TRIES = 5;
    private static final long MOST_FIRST_PAUSE_MILLIS = 1_000;
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

    /** Trouble is reported again only after this time without any. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private static final Logger LOG = LazyLogger.of(SpanExporter.class);

    /** The receiver of encoded spans. */
    interface Collector {
        void send(byte[] spans) throws IOException, InterruptedException;

        default void close() {}
    }

    /** The collector would refuse the same spans again. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    /** The collector works, but has rejected some of the data or warns of it. */
    static final class Partial extends IOException {
        private static final long serialVersionUID = 1;

        Partial(String why) {
            super(why);
        }
    }

    private final TraceSettings settings;
    private final Map<String, Object> resource;
    private final Collector collector;
    private final Consumer<String> warnings;
    private final BlockingQueue<TraceSpan> queue = new ArrayBlockingQueue<>(MOST_QUEUED);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread sender;
    private final ShutdownTask atExit;
    private volatile boolean dropped;

    /** Whether the latest request has failed. */
    private volatile boolean failing;

    private long warnsAgainNanos = System.nanoTime();

    SpanExporter(TraceSettings settings, String process, Collector collector, Consumer<String> warnings) {
        this.settings = settings;
        this.collector = collector;
        this.warnings = warnings;
        resource = new LinkedHashMap<>();
        resource.put("service.instance.id", process);
        resource.put("process.pid", ProcessHandle.current().pid());
        resource.putAll(settings.resource());
        sender = Threads.daemon("mobula-traces").unstarted(this::run);
        atExit = ShutdownTask.register("mobula-last-spans", CLOSE_LIMIT, this::close);
        sender.start();
    }

    /**
     * Starts an exporter if the variables ask for one. Warns and starts none if they are invalid.
     *
     * @param variables see {@link TraceVariables}
     * @param process the name of this process in its cluster
     */
    public static Optional<SpanExporter> start(Map<String, String> variables, String process) {
        try {
            return TraceSettings.of(variables)
                    .map(settings -> new SpanExporter(
                            settings, process, new HttpCollector(settings.endpoint(), settings.headers()), LOG::warn));
        } catch (IllegalArgumentException invalid) {
            LOG.warn("No traces are sent: {}.", invalid.getMessage());
            return Optional.empty();
        }
    }

    /** Whether a new trace is recorded whose id ends with these bits. */
    public boolean samples(long traceLow) {
        return settings.samples(traceLow);
    }

    public void add(TraceSpan span) {
        if (!queue.offer(span)) dropped = true;
        else if (queue.size() == BATCH_SPANS) LockSupport.unpark(sender);
    }

    private void run() {
        try {
            for (boolean last = false; !last; ) {
                if (queue.size() < BATCH_SPANS && !isClosing())
                    LockSupport.parkNanos(settings.delay().toNanos());
                last = isClosing();
                do {
                    var batch = new ArrayList<TraceSpan>();
                    queue.drainTo(batch, BATCH_SPANS);
                    if (!batch.isEmpty()) send(batch);
                } while (last && !failing && !queue.isEmpty());
            }
        } catch (InterruptedException tooLate) {
            // The time for the last spans is over.
        } finally {
            collector.close();
        }
    }

    private void send(List<TraceSpan> batch) throws InterruptedException {
        byte[] request = OtlpEncoder.request(resource, batch);
        long pauseMillis = Math.min(settings.delay().toMillis(), MOST_FIRST_PAUSE_MILLIS);
        for (int tries = 1; ; tries++) {
            Optional<Duration> asked = trySend(request);
            if (asked.isEmpty()) break;
            long ownMillis = tries < MOST_TRIES ? pauseMillis << (tries - 1) : 0;
            if (closing.await(Math.max(ownMillis, asked.get().toMillis()), TimeUnit.MILLISECONDS)) return;
            if (tries == MOST_TRIES) break;
        }
        if (!dropped) return;
        dropped = false;
        warn("Spans are dropped, because more than %,d wait for %s. Lower traces.sample-ratio or %s."
                .formatted(MOST_QUEUED, settings.collector(), TraceVariables.RATIO));
    }

    /** If another try may succeed, returns the pause that the collector has asked for. */
    private Optional<Duration> trySend(byte[] request) throws InterruptedException {
        try {
            collector.send(request);
            failing = false;
            return Optional.empty();
        } catch (Partial partial) {
            failing = false;
            warn("Spans reached %s, but %s. Check the collector's limits."
                    .formatted(settings.collector(), partial.getMessage()));
            return Optional.empty();
        } catch (IOException | RuntimeException failure) {
            failing = true;
            warn(("Could not send spans to %s: %s. Work goes on, but traces have gaps until the collector takes them."
                            + " Check the URL, the headers and the collector.")
                    .formatted(settings.collector(), failure.getMessage()));
            return failure instanceof Refused ? Optional.empty() : Optional.of(RetryAfter.of(failure));
        }
    }

    private synchronized void warn(String text) {
        long now = System.nanoTime();
        if (now - warnsAgainNanos >= 0) warnings.accept(text);
        warnsAgainNanos = now + QUIET.toNanos();
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    /** Sends the remaining spans. Waits for at most two seconds, and not at all for a collector that is failing. */
    @Override
    public void close() {
        boolean mayWait = !failing;
        closing.countDown();
        LockSupport.unpark(sender);
        try {
            if (mayWait && !sender.join(CLOSE_LIMIT))
                warn("The last spans may be missing: %s did not take them within %d s."
                        .formatted(settings.collector(), CLOSE_LIMIT.toSeconds()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sender.interrupt();
        atExit.close();
    }
}
