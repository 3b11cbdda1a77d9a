/**
 * Starts a series of runs, a limited number at a time, and follows them to their ends (ADR 100). A backfill is such a
 * series, and so is a refresh.
 *
 * <p>{@link io.mobula.run.series.SeriesRules} decides what comes next, and {@link io.mobula.run.series.SeriesWorker} does
 * it. An {@link io.mobula.run.series.ItemSource} has the items of one series and its stored progress.
 *
 * <p>Depends on {@code run} and {@code run.duty}.
 */
@NullMarked
package io.mobula.run.series;

import org.jspecify.annotations.NullMarked;
