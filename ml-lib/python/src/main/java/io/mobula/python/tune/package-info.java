/** Runs a Python function as the trials of a sweep. Python's side is {@code mobula._worker.trial}. */
@NullMarked
package io.mobula.python.tune;

import org.jspecify.annotations.NullMarked;
