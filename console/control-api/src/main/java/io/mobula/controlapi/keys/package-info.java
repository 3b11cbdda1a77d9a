/** The operations of {@code keys.yaml}. */
@NullMarked
package io.mobula.controlapi.keys;

import org.jspecify.annotations.NullMarked;
