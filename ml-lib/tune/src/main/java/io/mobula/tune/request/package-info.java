/**
 * The requests that trials and other programs send to a running sweep, and their way through the journal. Internal.
 *
 * <p>May depend on: the public types of {@code tune}, {@code run}.
 */
@NullMarked
package io.mobula.tune.request;

import org.jspecify.annotations.NullMarked;
