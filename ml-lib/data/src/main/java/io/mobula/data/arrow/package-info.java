/**
 * The Arrow C data interface, read and filled with Java's foreign function API. It uses no class of Arrow Java.
 *
 * <p>Addresses are {@code long} values. The layouts are those of 64-bit machines, the only ones that DuckDB supports.
 *
 * <p>Internal. Thread safety: each object is for one thread; release callbacks may come from any thread.
 */
@NullMarked
package io.mobula.data.arrow;

import org.jspecify.annotations.NullMarked;
