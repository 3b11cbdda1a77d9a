/**
 * Asks the operating system about a process that does not answer: whether it exists, and whether it waits for a CPU. The kernel answers even if the process is not scheduled.
 *
 * <p>Depends only on the JDK. Concurrency: no state; calls may block.
 */
@NullMarked
package io.mobula.probe;

import org.jspecify.annotations.NullMarked;
