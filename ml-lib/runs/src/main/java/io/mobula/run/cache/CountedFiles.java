package io.mobula.run.cache;

import java.util.Map;

/**
 * The files of a project that count in a fingerprint, within the value of a {@link CacheIdentity}. A reason names them.
 *
 * @param digests by path
 */
public record CountedFiles(Map<String, String> digests) {}
