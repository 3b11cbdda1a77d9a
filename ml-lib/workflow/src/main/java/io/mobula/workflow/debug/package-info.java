/** Runs one recorded task again on the user's machine, for {@code mobula runs debug} (ADR 127). Internal. */
@NullMarked
package io.mobula.workflow.debug;

import org.jspecify.annotations.NullMarked;
