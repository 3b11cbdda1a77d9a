/** The questions about submitted jobs, and their answers. */
@NullMarked
package io.mobula.submit.message;

import org.jspecify.annotations.NullMarked;
