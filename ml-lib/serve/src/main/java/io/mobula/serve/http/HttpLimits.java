package io.mobula.serve.http;

import java.time.Duration;
import java.util.Optional;

/**
 * The limits of an HTTP listener, which protect it from large, slow or too many requests. Begin with {@link #defaults()} and change single values.
 *
 * @param maxBodyBytes the largest body after decompression. Larger ones are refused with status 413. Default 64 MiB
 * @param maxPipelined the largest number of unanswered requests of one connection. The listener does not read further ones before it has answered. Default 64
 * @param maxInFlight the largest number of unanswered requests of all connections. Further ones are refused with status 503. Default 4,096
 * @param maxConnections the largest number of open connections. Further ones are closed at once. Default 10,000
 * @param readTimeout how long the next 64 KiB of a request's body may take to arrive. Then the request is refused with status 408. Default 30 s
 * @param idleTimeout how long a connection may stay open without a request. Default 90 s
 * @param writeTimeout how long a client may read nothing of its answer before the connection is closed. Default 60 s
 * @param bodyMemoryBytes the memory for the bodies of all unanswered requests. Requests that need more are refused with status 503 and {@code Retry-After}. Empty, the default, stands for a sixth of the heap of the listener's JVM
 */
public record HttpLimits(
        long maxBodyBytes,
        int maxPipelined,
        int maxInFlight,
        int maxConnections,
        Duration readTimeout,
        Duration idleTimeout,
        Duration writeTimeout,
        Optional<Long> bodyMemoryBytes) {
    private static final long MIB = 1 << 20;

    public HttpLimits {
        if (maxBodyBytes < 1 || maxBodyBytes > Integer.MAX_VALUE - MIB) {
            throw new IllegalArgumentException(
                    "maxBodyBytes is " + maxBodyBytes + ": it must be at least 1 and a little less than 2 GiB");
        }
        if (bodyMemoryBytes.isPresent() && bodyMemoryBytes.get() < MIB) {
            throw new IllegalArgumentException(
                    "bodyMemoryBytes is " + bodyMemoryBytes.get() + ": it must be at least 1 MiB");
        }
        if (maxPipelined < 1) throw new IllegalArgumentException("maxPipelined is " + maxPipelined);
        if (maxInFlight < 1) throw new IllegalArgumentException("maxInFlight is " + maxInFlight);
        if (maxConnections < 1) throw new IllegalArgumentException("maxConnections is " + maxConnections);
    }

    /** Creates limits with the default for {@link #bodyMemoryBytes()}. */
    public HttpLimits(
            long maxBodyBytes,
            int maxPipelined,
            int maxInFlight,
            int maxConnections,
            Duration readTimeout,
            Duration idleTimeout,
            Duration writeTimeout) {
        this(
                maxBodyBytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                readTimeout,
                idleTimeout,
                writeTimeout,
                Optional.empty());
    }

    /** Returns the default limits, which the description of each parameter names. */
    public static HttpLimits defaults() {
        return new HttpLimits(
                64 * MIB, 64, 4_096, 10_000, Duration.ofSeconds(30), Duration.ofSeconds(90), Duration.ofSeconds(60));
    }

    /** Returns a copy with another {@link #maxBodyBytes()}. */
    public HttpLimits maxBodyBytes(long bytes) {
        return new HttpLimits(
                bytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                readTimeout,
                idleTimeout,
                writeTimeout,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #maxPipelined()}. */
    public HttpLimits maxPipelined(int requests) {
        return new HttpLimits(
                maxBodyBytes,
                requests,
                maxInFlight,
                maxConnections,
                readTimeout,
                idleTimeout,
                writeTimeout,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #maxInFlight()}. */
    public HttpLimits maxInFlight(int requests) {
        return new HttpLimits(
                maxBodyBytes,
                maxPipelined,
                requests,
                maxConnections,
                readTimeout,
                idleTimeout,
                writeTimeout,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #maxConnections()}. */
    public HttpLimits maxConnections(int open) {
        return new HttpLimits(
                maxBodyBytes, maxPipelined, maxInFlight, open, readTimeout, idleTimeout, writeTimeout, bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #readTimeout()}. */
    public HttpLimits readTimeout(Duration limit) {
        return new HttpLimits(
                maxBodyBytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                limit,
                idleTimeout,
                writeTimeout,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #idleTimeout()}. */
    public HttpLimits idleTimeout(Duration limit) {
        return new HttpLimits(
                maxBodyBytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                readTimeout,
                limit,
                writeTimeout,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #writeTimeout()}. */
    public HttpLimits writeTimeout(Duration limit) {
        return new HttpLimits(
                maxBodyBytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                readTimeout,
                idleTimeout,
                limit,
                bodyMemoryBytes);
    }

    /** Returns a copy with another {@link #bodyMemoryBytes()}. */
    public HttpLimits bodyMemoryBytes(long bytes) {
        return new HttpLimits(
                maxBodyBytes,
                maxPipelined,
                maxInFlight,
                maxConnections,
                readTimeout,
                idleTimeout,
                writeTimeout,
                Optional.of(bytes));
    }
}
