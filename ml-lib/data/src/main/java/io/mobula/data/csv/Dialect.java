package io.mobula.data.csv;

import java.io.Serializable;

/**
 * The characters with which a file separates and quotes its cells.
 *
 * @param quotesAll whether its writer puts every cell into quotes, so that {@code ""} means an empty cell
 */
record Dialect(char delimiter, int quote, boolean quotesAll) implements Serializable {}
