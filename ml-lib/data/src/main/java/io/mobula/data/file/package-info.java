/** Finds the files that a table reads, and commits the files that it writes. It knows no format. */
@NullMarked
package io.mobula.data.file;

import org.jspecify.annotations.NullMarked;
