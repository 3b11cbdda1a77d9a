/** The commands that libraries add to the tool. Programs do not use this package. */
@CheckReturnValue
@NullMarked
package io.mobula.api.spi.command;

import io.mobula.api.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
