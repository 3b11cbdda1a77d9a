/**
 * Runs a Python function or script as a rank of a training run. Internal. The Python side is
 * {@code mobula._worker.rank}.
 */
@NullMarked
package io.mobula.python.train;

import org.jspecify.annotations.NullMarked;
