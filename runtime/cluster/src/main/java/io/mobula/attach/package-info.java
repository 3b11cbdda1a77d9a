/**
 * Connections of drivers, executors and command lines to a node, for everything but tasks and objects.
 *
 * <p>A node serves with {@link io.mobula.attach.AttachServer}; a driver holds an {@link io.mobula.attach.Attachment}; the command line asks through {@link io.mobula.attach.StatusClient},
 * {@link io.mobula.attach.WatchClient} and {@link io.mobula.attach.DirectoryListing}.
 *
 * <p>May depend on {@code call}, {@code control} (without Pekko), {@code code.Manifest} and {@code code.ClassVersion}, {@code core.control}, {@code core.id}, {@code report}, {@code api.error}, Protobuf, slf4j.
 *
 * <p>Concurrency: blocking IO. A connection has virtual threads that read, ping and watch; the server adds one that pushes. {@link io.mobula.attach.LeaseTable} decides and is
 * confined to the lock of its {@link io.mobula.attach.DriverLeases}.
 *
 * <ol>
 *   <li>ATT-1 A driver misses no death of a process that it follows, however often it changes its home: its progress travels with it.
 *   <li>ATT-2 At most one connection of a node holds a driver's lease; the newest takes it, and the one before is closed.
 *   <li>ATT-3 A node reports a driver as alive only while it holds the driver's lease and has heard from it within {@code AttachTiming.quiet()}: so the grace counts from the last sign of life. Silence is judged by the log's leader alone: a former home cannot know of the next one.
 *   <li>ATT-4 A node declares a driver dead itself only on a fact: a goodbye, or the end of its process on the same host.
 *   <li>ATT-5 An invalid or huge message from a peer costs at most the peer's connection and {@link io.mobula.attach.Connection#MAX_MESSAGE_BYTES}.
 *   <li>ATT-6 A driver shows its capability with every connection; {@link io.mobula.attach.DriverGate} checks it first.
 *   <li>ATT-7 A process that needs a driver calls it through its home ({@link io.mobula.attach.DriverCalls}, {@link io.mobula.attach.HomeRelay}), until the driver has dialed or is dead.
 * </ol>
 */
@NullMarked
package io.mobula.attach;

import org.jspecify.annotations.NullMarked;
