/**
 * Random and quasi-random points, from which a search chooses configurations, and the Pareto front of several scores.
 *
 * <p>May depend on: {@code java.base}. Concurrency: {@link io.mobula.tune.point.Halton} is immutable; a {@link io.mobula.tune.point.StableRandom} may only be used by one thread.
 *
 * <p>Invariants: 1. The same seed gives the same points in every JVM and after every upgrade. 2. Every coordinate is in [0, 1).
 */
@NullMarked
package io.mobula.tune.point;

import org.jspecify.annotations.NullMarked;
