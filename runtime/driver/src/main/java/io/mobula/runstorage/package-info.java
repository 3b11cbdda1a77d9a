/** Implements {@link io.mobula.api.spi.RunStorage}: in a folder for embedded programs, and on the nodes of a cluster. */
@NullMarked
package io.mobula.runstorage;

import org.jspecify.annotations.NullMarked;
