/**
 * The forms in which earlier releases send facts that have fields today (ADR 101).
 *
 * <p>May depend on: {@code api}. Concurrency: any thread.
 */
@NullMarked
package io.mobula.core.earlier;

import org.jspecify.annotations.NullMarked;
