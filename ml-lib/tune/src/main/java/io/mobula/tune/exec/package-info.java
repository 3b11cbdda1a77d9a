/**
 * Runs a sweep on a thread of this process, or follows one that runs elsewhere. Internal.
 *
 * <p>May depend on: all other subpackages of {@code tune}, {@code run}, {@code workflow}. Concurrency: each class names its rule.
 */
@NullMarked
package io.mobula.tune.exec;

import org.jspecify.annotations.NullMarked;
