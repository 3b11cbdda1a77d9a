package io.mobula.run.reads;

import io.mobula.run.log.StepReads;
import java.util.Map;

/**
 * The reads of a trial's task or of a rank, on their way to its run.
 *
 * @param captured for each captured path that it has found, whether it may have read the old files there
 * @param isFinal whether the user's code has returned. Until then, it may still write a file that looks like an input
 */
public record SeenFiles(StepReads reads, Map<String, Boolean> captured, boolean isFinal) {}
