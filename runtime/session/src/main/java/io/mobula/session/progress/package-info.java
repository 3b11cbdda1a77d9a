/** Shows at a terminal how far a long map or wait is. May depend on {@code api}, {@code process} and {@code system}. */
@NullMarked
package io.mobula.session.progress;

import org.jspecify.annotations.NullMarked;
