package io.mobula.run.reads;

import io.mobula.run.log.StoredFingerprint;

/** The whole fingerprint with which one start of a sweep or a training run has worked. */
public record SavedWork(StoredFingerprint facts, WorkFiles files) {}
