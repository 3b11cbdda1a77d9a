/** The keys of cached steps, and the form in which several journals share their results. */
@NullMarked
package io.mobula.run.cache;

import org.jspecify.annotations.NullMarked;
