/** Internal: the forms in which earlier releases stored the definition of a workflow file (ADR 101). */
@NullMarked
package io.mobula.workflow.file.earlier;

import org.jspecify.annotations.NullMarked;
