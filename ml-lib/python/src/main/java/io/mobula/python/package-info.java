/** Runs Python code as tasks, steps, trials, ranks and replicas. Begin with {@link io.mobula.python.Python#project}. */
@NullMarked
package io.mobula.python;

import org.jspecify.annotations.NullMarked;
