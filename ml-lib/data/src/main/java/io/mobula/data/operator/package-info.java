/** The operators that are computed in SQL, and the shuffle that some of them need. */
@NullMarked
package io.mobula.data.operator;

import org.jspecify.annotations.NullMarked;
