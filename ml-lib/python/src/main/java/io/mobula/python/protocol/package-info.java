/**
 * The one connection between a JVM and each Python process beside it, be that a program or a worker (ADR 122). {@code
 * mobula._protocol} is the other side. {@code Message} lists all that travels.
 */
@NullMarked
package io.mobula.python.protocol;

import org.jspecify.annotations.NullMarked;
