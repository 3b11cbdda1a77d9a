package io.mobula.run.cache;

/** A value whose bytes may differ between runs although it means the same. */
public interface CacheIdentity {
    /** The value that stands for this one in the key of a cached step. */
    Object inCacheKey();
}
