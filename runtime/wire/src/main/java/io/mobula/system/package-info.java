/**
 * Helpers for threads, memory and folders that all parts of the runtime use.
 *
 * <p>Depends only on the JDK. Concurrency: no state.
 */
@NullMarked
package io.mobula.system;

import org.jspecify.annotations.NullMarked;
