/** The interfaces that optional modules implement for workflows. Programs do not use them. */
@NullMarked
package io.mobula.workflow.spi;

import org.jspecify.annotations.NullMarked;
