/**
 * Cluster membership: joining and leaving, heartbeats, the leader of the control log, and the {@link io.mobula.control.client.ControlClient} that other packages use.
 *
 * <p>A node in a cluster starts with {@link io.mobula.control.ControlPlane#start}.
 *
 * <p>Words: a <i>control node</i> keeps a replica of the control log. The <i>leader</i> is the control node whose replica leads. A <i>contact</i> is the Pekko address of a node, {@code host:port}.
 * <i>Deaths settle</i> when every living process has handled them (REF-8).
 *
 * <p>May depend on {@code core.*}, {@code control.codec}, {@code control.log}, {@code code.Manifest}, {@code api.error}, Pekko. Concurrency: {@link io.mobula.control.ControlLeader},
 * {@link io.mobula.control.ReplicaAgent} and {@link io.mobula.control.NodeAgent} are actors; {@link io.mobula.control.client.EventFeed} calls all listeners on one thread.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>CTL-6 only the log declares a node dead. Pekko's failure detector only adds its suspicion, and members are removed from Pekko after the log has declared them dead;
 *   <li>CTL-7 control messages are sent to addresses and do not need Pekko's membership, so neither an unreachable member nor a gossip round delays a join or a heartbeat;
 *   <li>CTL-8 listeners receive the deaths of nodes and of followed processes once, in the log's order;
 *   <li>CTL-9 the leader ignores all messages of a dead incarnation and answers that it is dead.
 * </ol>
 */
@NullMarked
package io.mobula.control;

import org.jspecify.annotations.NullMarked;
