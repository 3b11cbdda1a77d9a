package io.mobula.core.message;

import io.mobula.api.spi.TraceContext;

/**
 * The place of a task in a trace.
 *
 * @param submission the span of the submission, which is the parent of the task's attempts
 * @param submittedNanos the time of the submission on this process's clock
 */
public record TaskTrace(TraceContext submission, long submittedNanos) {}
