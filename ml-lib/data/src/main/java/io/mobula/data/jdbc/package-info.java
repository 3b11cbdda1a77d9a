/** Reads the result of a query, and writes a table of a database, through any JDBC driver of the program. */
@NullMarked
package io.mobula.data.jdbc;

import org.jspecify.annotations.NullMarked;
