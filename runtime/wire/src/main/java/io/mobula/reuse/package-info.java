/**
 * Decides whether a JVM that has run one program may run another: see {@link io.mobula.reuse.JvmState}.
 *
 * <p>Depends only on the JDK. Concurrency: any thread may define classes; one thread at a time records and checks.
 */
@NullMarked
package io.mobula.reuse;

import org.jspecify.annotations.NullMarked;
