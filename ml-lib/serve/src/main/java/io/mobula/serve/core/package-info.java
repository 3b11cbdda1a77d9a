/**
 * The decisions of model serving: which replicas the controller starts and ends, and which replica gets a request. They use no threads, clocks, random numbers of their own or IO.
 *
 * <p>May depend on: nothing but the JDK's collections. Concurrency: {@link io.mobula.serve.core.Fleet} is a pure function over immutable states; {@link io.mobula.serve.core.Dispatcher}, {@link io.mobula.serve.core.TrafficWatch} and
 * {@link io.mobula.serve.core.Histogram} must be guarded by a lock of their owner.
 *
 * <ol>
 *   <li>SERVE-1 A request waits, is in exactly one call, or has ended. It ends only once.
 *   <li>SERVE-2 A dispatcher has at most {@code maxOngoing} open calls to a replica, and at most {@code maxQueued} requests that wait for their first call.
 *   <li>SERVE-3 An update drains a ready replica only if enough others remain: as many as the new version needs, and as many as served before.
 *   <li>SERVE-4 A version that cannot start does not affect the version that serves.
 *   <li>SERVE-5 Each deploy has exactly one result: it serves, or it has failed with a reason.
 *   <li>SERVE-6 A candidate gets no more than its share of the requests until it is promoted, and none after it was given up.
 *   <li>SERVE-7 Scaling keeps the number of replicas within its limits, and removes one only after no load has needed it for the delay.
 *   <li>SERVE-8 A request with a key goes to the same replica in every dispatcher, unless the load of that replica is beyond the bound or it has lost or returned a call.
 *   <li>SERVE-9 A request is blamed for a crash only if it was in two crashes, and was the only request of its dispatcher in the second.
 *   <li>SERVE-10 A replica whose requests all end within their timeout is not replaced, unless its health check fails or its memory grows.
 * </ol>
 */
@NullMarked
package io.mobula.serve.core;

import org.jspecify.annotations.NullMarked;
