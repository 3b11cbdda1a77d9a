/** Helpers that need no hidden member of the public classes: waits, checks of arguments, and the wording of settings. Internal. */
@NullMarked
package io.mobula.workflow.internal;

import org.jspecify.annotations.NullMarked;
