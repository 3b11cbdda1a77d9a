/** Implements {@code Mobula.connect()}: starts an embedded node or a driver, and configures the log. */
@NullMarked
package io.mobula.boot;

import org.jspecify.annotations.NullMarked;
