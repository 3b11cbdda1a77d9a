/**
 * Finds the files that a step, a trial or a rank uses, and later tells whether they have changed. The cache, assets,
 * retries, saved sweeps and training runs all ask {@link io.mobula.run.reads.ReadCheck}.
 */
@NullMarked
package io.mobula.run.reads;

import org.jspecify.annotations.NullMarked;
