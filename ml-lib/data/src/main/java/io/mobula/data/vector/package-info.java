/** Copies batches to and from the vectors of Arrow Java. Internal. Only functions over Arrow batches load that library. */
@NullMarked
package io.mobula.data.vector;

import org.jspecify.annotations.NullMarked;
