/**
 * A sweep as viewers see it: the entries of its progress log, and tables and statistics of its trials. It holds only
 * numbers and text, so it needs none of the user's classes.
 *
 * <p>May depend on: {@code run.record}, {@code run.progress}, {@code tune.rank}. Concurrency: one thread at a time for each sweep.
 */
@NullMarked
package io.mobula.tune.progress;

import org.jspecify.annotations.NullMarked;
