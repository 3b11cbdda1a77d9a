/** The Java side of the fixture for pytest, {@code mobula.testing} (ADR 127). Internal. */
@NullMarked
package io.mobula.python.testing;

import org.jspecify.annotations.NullMarked;
