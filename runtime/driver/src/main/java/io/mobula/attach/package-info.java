/**
 * The attach plane: the connections over which drivers, executors and commands talk to a node about the cluster.
 *
 * <p>{@code attach.server} is the node's side, and {@code attach.client} is the side that dials. They do not know each other,
 * and share only {@code attach.message}.
 *
 * <p>May depend on {@code call}, {@code control} (without Pekko), {@code code.Manifest} and {@code code.ClassVersion}, {@code core.control}, {@code core.id}, {@code report}, {@code api.error}, Protobuf, slf4j.
 *
 * <p>Concurrency: blocking IO. A connection has virtual threads that read, ping and watch; the server adds one that pushes. {@code LeaseTable} decides and is
 * confined to the lock of its {@code DriverLeases}.
 *
 * <ol>
 *   <li>ATT-1 A driver misses no death of a process that it follows, however often it changes its home: its progress travels with it.
 *   <li>ATT-2 At most one connection of a node holds a driver's lease; the newest takes it, and the one before is closed.
 *   <li>ATT-3 A node reports a driver as alive only while it holds the driver's lease and has heard from it within {@code AttachTiming.quiet()}: so the grace counts from the last sign of life. Silence is judged by the log's leader alone: a former home cannot know of the next one.
 *   <li>ATT-4 A node declares a driver dead itself only on a fact: a goodbye, or the end of its process on the same host.
 *   <li>ATT-5 An invalid or huge message from a peer costs at most the peer's connection and {@code Connection#MAX_MESSAGE_BYTES}.
 *   <li>ATT-6 A driver shows its capability with every connection; {@code DriverGate} checks it first.
 *   <li>ATT-7 A process that needs a driver calls it through its home ({@code DriverCalls}, {@code HomeRelay}), until the driver has dialed or is dead.
 * </ol>
 */
@NullMarked
package io.mobula.attach;

import org.jspecify.annotations.NullMarked;
