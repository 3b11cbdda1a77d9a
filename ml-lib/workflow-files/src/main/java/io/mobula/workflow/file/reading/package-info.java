/** Reads the values of a workflow file, and collects its mistakes. Internal. Each object is confined to one thread. */
@NullMarked
package io.mobula.workflow.file.reading;

import org.jspecify.annotations.NullMarked;
