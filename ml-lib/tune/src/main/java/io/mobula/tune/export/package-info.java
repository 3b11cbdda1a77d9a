/**
 * Writes the results of a sweep for other tools: as CSV, JSON and an HTML report, for TensorBoard and for MLflow. Internal.
 *
 * <p>May depend on: the public types of {@code tune}, {@code tune.rank}, {@code tune.progress}, {@code run.progress}, Jackson. Concurrency: one thread for each export.
 */
@NullMarked
package io.mobula.tune.export;

import org.jspecify.annotations.NullMarked;
