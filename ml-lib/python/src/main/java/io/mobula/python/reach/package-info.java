/** Finds the part of a Python project that counts in the fingerprint of a step. It needs no interpreter (ADR 106). */
@NullMarked
package io.mobula.python.reach;

import org.jspecify.annotations.NullMarked;
