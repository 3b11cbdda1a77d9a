/**
 * Reads and writes CSV. Reading has two passes. The survey reads every row in Java, and finds the layout, the types and
 * the places where a file can be divided. Then each shard converts its rows strictly into one plain form, which DuckDB
 * reads without guessing.
 */
@NullMarked
package io.mobula.data.csv;

import org.jspecify.annotations.NullMarked;
