/**
 * Durable values: bytes that outlive the processes that made them, kept on the disks of two nodes under their hash.
 *
 * <p>Programs use {@link io.mobula.durable.DurableValues} to save bytes, which returns a name, and to load them by that name. A value is kept as long as an entry of the control log names it, or a run keeps it in the journal. Each
 * node gets the list of named values ({@link io.mobula.durable.NodeValues#named}), copies those that it lacks and deletes those that no entry names.
 *
 * <p>May depend on {@code code}, {@code core.durable}, {@code core.control}, {@code core.message} and {@code core.id}. {@link io.mobula.durable.PeerNodes} hides how requests and bytes are sent.
 *
 * <p>Concurrency: every public type is safe for any thread. Saving and loading block the caller. {@link io.mobula.durable.NodeValues} owns one thread for its regular check.
 *
 * <p>Rules: KEEP-1 to KEEP-7 in {@code docs/protocols.md}.
 */
@NullMarked
package io.mobula.durable;

import org.jspecify.annotations.NullMarked;
