/**
 * Runs the bodies of steps. A {@link io.mobula.run.host.StepHost} is an actor that owns the steps on its node;
 * {@link io.mobula.run.host.Hosts} is the decider's connection to all of them. The decisions are in {@code run.core}.
 *
 * <p>Depends on the API, {@code run.core}, {@code run.asset}, {@code run.reads} and {@code run.log}. Public types are safe for any thread.
 */
@NullMarked
package io.mobula.run.host;

import org.jspecify.annotations.NullMarked;
