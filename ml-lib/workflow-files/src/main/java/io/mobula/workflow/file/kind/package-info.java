/** Mobula's own kinds of step. Internal, but runs store their names. */
@NullMarked
package io.mobula.workflow.file.kind;

import org.jspecify.annotations.NullMarked;
