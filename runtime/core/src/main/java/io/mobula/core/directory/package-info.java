/**
 * The directory of actors and placement groups: their states, and the nodes they run on. The control log keeps it.
 *
 * <p>Processes receive the current states instead of single changes, so a process that has fallen behind can skip old ones. Depends on core.id, core.message and persistent maps. All
 * classes are immutable, except {@link io.mobula.core.directory.AwaitedHosts} and {@link io.mobula.core.directory.InfeasibleTimeouts}, which belong to the leader of the control log, and the helpers of a
 * single step.
 *
 * <p>Invariants, checked by {@link io.mobula.core.directory.DirectoryInvariants}:
 *
 * <ol>
 * <li>DIR-1 at most one living actor has a name;
 * <li>DIR-2 every record has a version of its own, which is that of its latest change;
 * <li>DIR-3 the ledger is the sum of the resources of placed actors and bundles;
 * <li>DIR-4 an actor's epoch never decreases, and the number of its lives is limited by its restarts; a life that ends without its fault adds one restart;
 * <li>DIR-5 the queue contains exactly the actors and groups without a node;
 * <li>DIR-6 a placed group has a node for every bundle, and is ready exactly when all are reserved in this epoch;
 * <li>DIR-7 no living actor or group is on a dead node, in a removed group, and none but detached actors and their own processes belongs to a dead owner or an ended job;
 * <li>DIR-8 only living actors have a factory and a snapshot; the number of remembered ended ones is limited;
 * <li>DIR-9 the actors and bundles on a node, or in a bundle, never need more than it has;
 * <li>DIR-10 the job of a dead driver is kept exactly as long as it has a living detached actor.
 * </ol>
 */
@NullMarked
package io.mobula.core.directory;

import org.jspecify.annotations.NullMarked;
