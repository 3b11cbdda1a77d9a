/** The form in which several journals share the results of cached steps. */
@NullMarked
package io.mobula.run.cache;

import org.jspecify.annotations.NullMarked;
