package io.mobula.run.cache;

/** A value whose bytes may differ although a step that gets it does the same work. */
public interface CacheIdentity {
    /** The value that stands for this one in the fingerprint of a step: for its cache, its assets and its retries. */
    Object inCacheKey();
}
