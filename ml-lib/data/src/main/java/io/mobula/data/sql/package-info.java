/** Private DuckDB databases, and the quoting of names and text in SQL. It uses no other subpackage. */
@NullMarked
package io.mobula.data.sql;

import org.jspecify.annotations.NullMarked;
