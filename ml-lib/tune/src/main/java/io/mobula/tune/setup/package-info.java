/**
 * The arguments of a sweep, and the configurations and limits that follow from them. Internal.
 *
 * <p>May depend on: the public types of {@code tune}, {@code tune.core}, {@code tune.point}, {@code tune.rank}, {@code tune.schedule}.
 */
@NullMarked
package io.mobula.tune.setup;

import org.jspecify.annotations.NullMarked;
