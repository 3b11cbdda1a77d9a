/**
 * Records a node's events and executed tasks, sums up the tasks of each job, and answers questions about its present tasks and objects.
 *
 * <p>May depend on {@code core}, {@code executor}, {@code output}, {@code process}, {@code report}, {@code store}, {@code wire}. Thread safe. Every record is bounded; the oldest entries are dropped first.
 *
 * <ol>
 *   <li>WATCH-1 recording never waits for readers: it takes no lock that a reader holds for long;
 *   <li>WATCH-2 an answer fits into one message, and says how much it leaves out;
 *   <li>WATCH-3 an event of the cluster has the same key on every node, so that it is reported once.
 * </ol>
 */
@NullMarked
package io.mobula.watch;

import org.jspecify.annotations.NullMarked;
