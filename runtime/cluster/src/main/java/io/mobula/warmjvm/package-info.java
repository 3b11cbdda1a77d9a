/**
 * The JVM that runs one program or command after another for {@code bin/warm.sh} (ADR 137). Only for Linux. May depend
 * on {@code launch}, {@code reuse} and {@code cli}.
 *
 * <ol>
 *   <li>No code of a call runs before the answer {@code started}, and after that answer the script starts no other JVM.
 *   <li>If a call leaves anything, the JVM exits before it starts another.
 * </ol>
 *
 * <p>Concurrency: the JVM's first thread serves the calls in turn. Each call gets a new main thread.
 */
@NullMarked
package io.mobula.warmjvm;

import org.jspecify.annotations.NullMarked;
