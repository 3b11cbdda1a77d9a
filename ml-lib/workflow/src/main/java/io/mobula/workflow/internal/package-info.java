/** The waits for signals and runs, and the map in which public records carry large contents. Internal. */
@NullMarked
package io.mobula.workflow.internal;

import org.jspecify.annotations.NullMarked;
