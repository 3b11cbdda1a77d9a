/**
 * The kinds of step that run Python, sweeps, training and tables. Internal.
 *
 * <p>Stored runs name their recipes, so those stay in the package {@code io.mobula.workflow.file.body}.
 */
@NullMarked
package io.mobula.workflow.file.ml;

import org.jspecify.annotations.NullMarked;
