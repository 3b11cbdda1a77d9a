package io.mobula.driver;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Repeats attempts to connect that failed slowly, as they do on an overloaded machine. A quick failure is final: nobody
 * listens, or the node refuses.
 *
 * @param limit no attempt begins after this time
 */
record ConnectRetry(Duration limit, LongSupplier nanoClock) {
    /** Shorter than every time after which a node or a program gives up a silent connection. */
    private static final Duration SLOW = Duration.ofSeconds(2);

    private static final Logger LOG = LazyLogger.of(ConnectRetry.class);

    <T> T run(Supplier<T> attempt) {
        long firstNanos = nanoClock.getAsLong();
        for (int attempts = 1; ; attempts++) {
            long beganNanos = nanoClock.getAsLong();
            try {
                return attempt.get();
            } catch (ConnectionException failed) {
                long now = nanoClock.getAsLong();
                boolean unanswered = failed.code() == ErrorCode.CONNECTION_TIMED_OUT
                        || failed.code() == ErrorCode.CONNECTION_REFUSED;
                if (!unanswered
                        || now - beganNanos < SLOW.toNanos()
                        || Thread.currentThread().isInterrupted()) throw failed;
                Duration spent = Duration.ofNanos(now - firstNanos);
                if (spent.compareTo(limit) >= 0)
                    throw attempts == 1
                            ? failed
                            : new ConnectionException(
                                    failed.code(),
                                    "Could not connect in %d attempts within %d s. The last one: %s"
                                            .formatted(attempts, spent.toSeconds(), failed.detail()),
                                    failed);
                LOG.warn("{} Trying again, for up to {} s in all.", failed.detail(), limit.toSeconds());
            }
        }
    }
}
