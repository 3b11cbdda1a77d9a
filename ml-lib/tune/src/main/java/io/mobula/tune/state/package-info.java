/**
 * The data of a sweep and its trials, in memory and in the log of a saved sweep. Internal.
 *
 * <p>May depend on: {@code tune.setup} and the packages below it, {@code run}. Concurrency: each class names its rule.
 */
@NullMarked
package io.mobula.tune.state;

import org.jspecify.annotations.NullMarked;
