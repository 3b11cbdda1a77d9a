/**
 * The forms in which earlier releases have sent the facts of a sweep (ADR 101). Not for users.
 *
 * <p>May depend on: {@code tune.exec}. Concurrency: any thread.
 */
@NullMarked
package io.mobula.tune.earlier;

import org.jspecify.annotations.NullMarked;
