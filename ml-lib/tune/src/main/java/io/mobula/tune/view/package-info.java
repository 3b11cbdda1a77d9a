/**
 * The progress display of a sweep: a table that is updated in place on a terminal, or lines in pipes and logs.
 *
 * <p>May depend on: the public types of {@code tune}, {@code tune.rank}, {@code tune.export}, {@code api.spi.PrintableText}, {@code run.progress}. Concurrency: only the thread that waits for the sweep uses a view. Frames and rows are immutable.
 *
 * <p>Invariants: 1. Each update is a single write over the last one, without clearing the lines first, so that the table does not flicker. 2. No line is wider than the window. 3. With {@code NO_COLOR} there are no colors and no bold text.
 */
@NullMarked
package io.mobula.tune.view;

import org.jspecify.annotations.NullMarked;
