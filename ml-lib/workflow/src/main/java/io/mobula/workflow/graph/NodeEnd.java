package io.mobula.workflow.graph;

import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.StepMarks;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.Value;
import java.util.Optional;

/**
 * The end of a node: a value, a failure, or neither if it was skipped.
 *
 * @param scope the scope in which the node ran
 * @param isUpstreamFailure whether the step did not run, and only passes on the failure of an earlier one
 * @param isRefused whether the step is an approval that was not given; see {@link Approvals}
 */
public record NodeEnd(
        Scope scope,
        Optional<Value> value,
        Optional<StepFailure> failure,
        boolean isUpstreamFailure,
        boolean isRefused) {
    static NodeEnd of(Scope scope, Optional<Value> value) {
        return new NodeEnd(scope, value, Optional.empty(), false, false);
    }

    NodeEnd refused() {
        return new NodeEnd(scope, value, failure, isUpstreamFailure, true);
    }

    boolean isSkipped() {
        return value.isEmpty() && failure.isEmpty();
    }

    public Optional<Value> orThrow() {
        if (failure.isPresent()) throw failure.get();
        return value;
    }

    /** This end as a body sees it. */
    public Ending asInput(String node) {
        if (value.filter(LeftOutSteps::isAbsent).isPresent())
            return new Ending.Failed(new Failure(node, Failure.Reason.CANCELLED, "it is outside the slice of the run"));
        if (value.filter(StepMarks::isPlaceholder).isPresent())
            return new Ending.Failed(StepMarks.failure(node, value.get()));
        if (value.isPresent()) return new Ending.Succeeded(value.get());
        return new Ending.Failed(
                failure.map(StepFailure::failure)
                        .orElseGet(
                                () -> new Failure(
                                        node,
                                        Failure.Reason.CANCELLED,
                                        "it was skipped, or the join rule did not wait for it. Read it with outcome() in place of get()")));
    }

    /** The tally after one of its open dependencies has ended like this. */
    public JoinTally count(JoinTally before) {

        return new JoinTally(
                before.open() - 1,
                before.succeeded() + (value.isPresent() ? 1 : 0),
                before.failed() + (failure.isPresent() && !isUpstreamFailure ? 1 : 0),
                before.upstreamFailed() + (isUpstreamFailure ? 1 : 0),
                before.skipped() + (isSkipped() ? 1 : 0));
    }
}
