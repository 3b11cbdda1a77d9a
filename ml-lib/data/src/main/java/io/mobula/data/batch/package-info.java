/**
 * Steps, a source and a sink that take rows through Java code, one batch at a time.
 *
 * <p>A step streams. It reads its input on one connection, and DuckDB pulls its output on another, on the task's own
 * thread. So only one batch of each step is in memory.
 *
 * <p>Internal. {@code RowReader.batches} reads the rows of any query.
 */
@NullMarked
package io.mobula.data.batch;

import org.jspecify.annotations.NullMarked;
