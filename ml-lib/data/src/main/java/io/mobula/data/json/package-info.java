/** Reads and writes JSON Lines. A survey in Java finds the types in all rows, so DuckDB guesses none. */
@NullMarked
package io.mobula.data.json;

import org.jspecify.annotations.NullMarked;
