/** The form in which earlier releases stored the files of a sweep or a training run (ADR 101). Not for users. */
@NullMarked
package io.mobula.workflow.library.earlier;

import org.jspecify.annotations.NullMarked;
