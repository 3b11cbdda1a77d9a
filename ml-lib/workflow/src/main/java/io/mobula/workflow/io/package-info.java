/**
 * Runs the programs of commands, and reads their output and the bodies of HTTP answers. Internal.
 *
 * <p>May depend on: the public types of {@code workflow}, {@code workflow.internal}, {@code workflow.container},
 * {@code run}. Concurrency: the thread of the step.
 */
@NullMarked
package io.mobula.workflow.io;

import org.jspecify.annotations.NullMarked;
