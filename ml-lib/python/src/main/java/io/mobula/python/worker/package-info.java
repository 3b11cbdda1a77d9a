/** Starts Python processes, keeps idle ones, and calls functions in them (ADR 80). {@code mobula._worker} is the other side. */
@NullMarked
package io.mobula.python.worker;

import org.jspecify.annotations.NullMarked;
