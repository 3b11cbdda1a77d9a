/** Pure rules that the cores of the runtime and of the libraries share. Programs do not use this package. */
@CheckReturnValue
@NullMarked
package io.mobula.api.spi.rule;

import io.mobula.api.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
