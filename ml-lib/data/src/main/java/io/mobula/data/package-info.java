/**
 * Tables that are read, changed and written in parallel. Begin with {@link io.mobula.data.DataTable}.
 *
 * {@snippet :
 * try (Mobula mobula = Mobula.connect()) {
 *   DataTable.parquet("flights/*.parquet")
 *       .where("distance > 500")
 *       .withColumn("late", "delay > 15")
 *       .writeParquet(mobula, "long-flights");
 * }
 * }
 *
 * <p>A table is a plan, and holds no rows. An action, which takes the {@code Mobula}, divides the input into shards and
 * runs one task for each. DuckDB computes inside the tasks, so expressions and types are those of its SQL.
 *
 * <p>Failure: actions throw {@link io.mobula.data.TableException}. {@code docs/tables.md} is the manual.
 */
@NullMarked
package io.mobula.data;

import org.jspecify.annotations.NullMarked;
