/**
 * Scores the reports of trials, and ranks the trials of a sweep. Internal.
 *
 * <p>May depend on: the public types of {@code tune}, {@code tune.point}. Concurrency: each class names its rule, or is immutable.
 */
@NullMarked
package io.mobula.tune.rank;

import org.jspecify.annotations.NullMarked;
