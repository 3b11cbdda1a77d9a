/**
 * The progress log of a sweep or training run: numbers and text for viewers, which need none of the program's classes.
 * Nothing is resumed from it, so it may be late, thinned or missing.
 *
 * <p>May depend on: {@code run.log}, {@code run.record}. Concurrency: each object belongs to one thread at a time.
 */
@NullMarked
package io.mobula.run.progress;

import org.jspecify.annotations.NullMarked;
