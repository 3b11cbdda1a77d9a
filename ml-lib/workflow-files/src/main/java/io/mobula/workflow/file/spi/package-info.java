/**
 * The interfaces through which Mobula's own modules add to workflow files. Internal: programs implement {@link
 * io.mobula.workflow.file.StepKind}.
 */
@NullMarked
package io.mobula.workflow.file.spi;

import org.jspecify.annotations.NullMarked;
