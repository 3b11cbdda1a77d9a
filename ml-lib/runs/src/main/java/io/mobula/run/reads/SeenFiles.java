package io.mobula.run.reads;

import io.mobula.run.log.StepReads;

/**
 * The reads of a trial's task or of a rank, on their way to its run.
 *
 * @param isFinal whether the user's code has returned. Until then, it may still write a file that looks like an input
 */
public record SeenFiles(StepReads reads, boolean isFinal) {}
