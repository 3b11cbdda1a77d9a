/**
 * A training run as viewers see it: the entries of its progress log, and their sum. It holds only numbers and text, so
 * it needs none of the user's classes.
 *
 * <p>May depend on: {@code run.record}, {@code run.progress}. Concurrency: one thread at a time for each run.
 */
@NullMarked
package io.mobula.train.progress;

import org.jspecify.annotations.NullMarked;
