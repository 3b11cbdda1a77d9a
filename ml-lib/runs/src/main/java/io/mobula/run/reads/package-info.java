/**
 * Finds the files that an attempt of a step uses, and later tells whether they have changed. The cache, assets and the
 * preview of a retry all ask {@link io.mobula.run.reads.ReadCheck}.
 */
@NullMarked
package io.mobula.run.reads;

import org.jspecify.annotations.NullMarked;
