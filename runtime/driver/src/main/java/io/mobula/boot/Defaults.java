package io.mobula.boot;

import io.mobula.api.resource.Bytes;
import java.time.Duration;

/**
 * Settings of a program's own process. They are constants, because reading a configuration file would delay the first
 * result; only nodes read one.
 */
final class Defaults {
    static final int SHARDS = 8;

    /**
     * The time until a task of an embedded node fails that asks for too much. It is short, because no larger node can
     * join.
     */
    static final Duration INFEASIBLE_GRACE = Duration.ofMillis(100);

    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    static final long BACKLOG_BYTES = 1L << 30;
    static final long LINEAGE_BYTES = 256L << 20;
    static final long INLINE_LIMIT_BYTES = 100L << 10;

    /** The part of the store that arguments of tasks may use. */
    static final double ARGUMENT_SHARE = 0.7;

    private static final double STORE_SHARE_OF_HEAP = 0.5;

    private Defaults() {}

    /** The size of the store for values above the inline limit. Its memory is outside the heap. */
    static Bytes storeCapacity() {
        return Bytes.of((long) (Runtime.getRuntime().maxMemory() * STORE_SHARE_OF_HEAP));
    }
}
