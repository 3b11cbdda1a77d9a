package io.mobula.run.cache;

import io.mobula.run.log.ProjectDigests;

/**
 * A part of a body that runs some code of a project, and notes which other files of the project that code reads. So only
 * the reached code is {@linkplain #inCacheKey in its key}.
 */
public interface ProjectCall extends CacheIdentity {
    ProjectDigests projectDigests();
}
