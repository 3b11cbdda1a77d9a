/**
 * Sorted entries of any total size, in which a change costs only its own bytes. They hold the saved maps of actors and the
 * state of actors by key.
 *
 * <p>An {@link io.mobula.entries.EntryStore} is a log-structured merge tree: recent changes are in memory, and older ones
 * in sorted files, which are durable values. Its owner makes it durable. A restorable actor puts an
 * {@link io.mobula.entries.Image} into each snapshot, and an {@link io.mobula.entries.EntryLog} writes changes to the
 * journal.
 *
 * <p>May depend on {@code durable}, {@code code} and {@code core.message}.
 *
 * <p>Rules: MAP-1 to MAP-3 and KEY-2 in {@code docs/protocols.md}.
 */
@NullMarked
package io.mobula.entries;

import org.jspecify.annotations.NullMarked;
