/** Reads this machine's identity and its free memory. */
@NullMarked
package io.mobula.machine;

import org.jspecify.annotations.NullMarked;
