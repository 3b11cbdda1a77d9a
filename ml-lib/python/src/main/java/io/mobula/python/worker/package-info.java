/**
 * Starts Python processes and calls functions in them (ADR 80). The other side is the package {@code mobula._worker},
 * whose modules {@code link} and {@code processes} describe the protocol.
 */
@NullMarked
package io.mobula.python.worker;

import org.jspecify.annotations.NullMarked;
