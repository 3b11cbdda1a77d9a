/** Reads and writes Parquet files. */
@NullMarked
package io.mobula.data.parquet;

import org.jspecify.annotations.NullMarked;
