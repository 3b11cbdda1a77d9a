/**
 * Answers a Python program that starts and steers sweeps, training runs, deployments and workflows. {@code
 * mobula._libraries} asks these questions. Each answer has a thread of its own, which Ctrl-C in Python interrupts.
 */
@NullMarked
package io.mobula.python.library;

import org.jspecify.annotations.NullMarked;
