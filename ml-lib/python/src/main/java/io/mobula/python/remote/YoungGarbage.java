package io.mobula.python.remote;

import java.lang.ref.WeakReference;

/**
 * Brings the next collection of young objects forward, which Java cannot order. It is much shorter than a full one, and
 * frees the places of values that were used only briefly.
 *
 * <p>Thread safety: any thread.
 */
final class YoungGarbage {
    /** Small enough to begin in the young part of the heap. */
    private static final int ARRAY_BYTES = 64 << 10;

    /** Keeps the compiler from leaving out the arrays. */
    private static volatile byte[] last = new byte[0];

    private YoungGarbage() {}

    /** Allocates until a collection has run, but at most this much. Returns whether one has run. */
    static boolean add(long maxBytes) {
        var witness = new WeakReference<>(new Object());
        for (long bytes = 0; bytes < maxBytes && !witness.refersTo(null); bytes += last.length)
            last = new byte[ARRAY_BYTES];
        return witness.refersTo(null);
    }
}
