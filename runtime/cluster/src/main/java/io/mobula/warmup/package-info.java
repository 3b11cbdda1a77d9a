/** Prepares a spare executor for its job, while it waits for one. */
@NullMarked
package io.mobula.warmup;

import org.jspecify.annotations.NullMarked;
