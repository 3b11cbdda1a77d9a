/**
 * The memory of object stores: an arena in a memory-mapped file, or native memory of this process.
 *
 * <p>Depends on {@code core.store}. {@link io.mobula.store.memory.Memory} is guarded by its store's lock, except for the methods that call the system.
 */
@NullMarked
package io.mobula.store.memory;

import org.jspecify.annotations.NullMarked;
