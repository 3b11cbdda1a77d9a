/**
 * Small helpers that all actors of serving use. Internal: programs must not use it.
 *
 * <p>May depend on: the API, {@code workflow.folder}. Concurrency: no shared state.
 */
@NullMarked
package io.mobula.serve.util;

import org.jspecify.annotations.NullMarked;
