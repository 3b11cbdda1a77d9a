/**
 * A large cluster in one thread, to count what its membership costs: the real state and decisions of the control log's leader, and the real updates and confirmations of the nodes.
 *
 * <p>Nothing is lost or late here; {@code io.mobula.sim} has the faults. No task runs, because tasks cause no message to or from the leader. All counts are a function of the size and the seed.
 */
@NullMarked
package io.mobula.sim.scale;

import org.jspecify.annotations.NullMarked;
