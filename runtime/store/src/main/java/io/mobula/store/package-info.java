/**
 * The object store of a process, in memory and on disk, and the <i>bulk plane</i>: connections that transfer objects, code and durable values in chunks.
 *
 * <p>May depend on {@code core.id}, {@code core.store}, {@code api} {@code code} (for what a blob is) and {@code call} (for conduits and their silence). Callers open the connections and do the
 * handshake.
 *
 * <p>Concurrency: every public type is safe for any thread. Each connection has two virtual threads. The reader completes futures, so their callbacks must not block; the writer sends requests and
 * answers. Neither waits for the peer of another connection. {@link io.mobula.store.MemoryReclaimer} frees memory on one thread: only that thread writes objects to disk, and it completes the futures
 * of writers that waited for room.
 *
 * <p>Invariants:
 * <ol>
 *   <li>STORE-1 a sealed object's bytes never change while a pin on it is open, even if the object is freed;
 *   <li>STORE-2 the memory in use, including free blocks kept for reuse, never exceeds the capacity;
 *   <li>STORE-3 a fetch has its memory before the first byte arrives, and the memory is not reused until no connection can write to it any more;
 *   <li>STORE-4 readers never wait for room; writers wait in the order of their requests and for a limited time;
 *   <li>STORE-5 a primary that was not freed is in memory or on disk, or its loss was reported;
 *   <li>BULK-1 the reader thread of a connection never writes to it, so two processes that send chunks to each other cannot block each other;
 *   <li>BULK-2 answers come in the order of the requests for one object, and a lost chunk is requested again on the next connection;
 *   <li>BULK-3 … BULK-8 large objects with many readers, and loans: see {@code docs/protocols.md}.
 * </ol>
 */
@NullMarked
package io.mobula.store;

import org.jspecify.annotations.NullMarked;
