/**
 * The decisions of an object store: allocation in its arena, spilling to disk, garbage collections, and the copy
 * from which a large object is read. Nothing here touches the arena or the disk.
 *
 * <p>May depend on {@code core.id}. No type is thread-safe; the store calls them under its lock.
 *
 * <ol>
 *   <li>ARENA-1 Allocated ranges do not overlap, and none is allocated beyond the ceiling.
 *   <li>ARENA-2 Allocated ranges and holes add up to the capacity, and no two holes touch.
 * </ol>
 */
@NullMarked
package io.mobula.core.store;

import org.jspecify.annotations.NullMarked;
