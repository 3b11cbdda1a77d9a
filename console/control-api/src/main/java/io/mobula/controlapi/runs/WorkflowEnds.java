package io.mobula.controlapi.runs;

import io.mobula.run.log.RunSummary.State;
import java.util.Map;

/**
 * The ends of one workflow's runs.
 *
 * @param counts the ends in each state since this server has started
 * @param successMillis the time of the latest success of the whole workflow for a current date, or 0
 * @param failureMillis the time of the latest failure, or 0
 */
public record WorkflowEnds(Map<State, Long> counts, long successMillis, long failureMillis) {
    public static final WorkflowEnds NONE = new WorkflowEnds(Map.of(), 0, 0);
}
