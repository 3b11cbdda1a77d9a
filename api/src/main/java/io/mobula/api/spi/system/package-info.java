/** The operating system: accounts, variables, processes and their folders. Programs do not use this package. */
@CheckReturnValue
@NullMarked
package io.mobula.api.spi.system;

import io.mobula.api.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
