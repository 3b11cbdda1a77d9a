/** Reports how much of its quota a project uses. */
@NullMarked
package io.mobula.project.usage;

import org.jspecify.annotations.NullMarked;
