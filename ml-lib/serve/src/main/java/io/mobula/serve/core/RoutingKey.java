package io.mobula.serve.core;

/**
 * The key of a request, such as a session or the name of a model. Requests with equal keys prefer the same replica.
 *
 * <p>All processes must compute the same numbers.
 *
 * <p>Source: Thaler and Ravishankar, "Using Name-Based Mappings to Increase Hit Rates" (rendezvous hashing).
 */
public final class RoutingKey {
    private final String text;
    private final long hash;

    private RoutingKey(String text) {
        this.text = text;
        this.hash = hash(text);
    }

    /** Takes any text. Cost: O(length). */
    public static RoutingKey of(String text) {
        return new RoutingKey(text);
    }

    public String text() {
        return text;
    }

    /** Whether this key belongs to the share of a canary or a shadow. A larger share contains all keys of a smaller one. */
    public boolean isInShare(int percent) {
        return Long.remainderUnsigned(hash, 100) < percent;
    }

    /** The key prefers the replica with the highest rank. */
    long rank(Target replica) {
        return mix(hash ^ replica.hash);
    }

    /** FNV-1a over the UTF-16 code units. */
    static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        return mix(hash);
    }

    /** The finalizer of SplitMix64: each bit of the input changes about half of the result. */
    private static long mix(long bits) {
        long mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
