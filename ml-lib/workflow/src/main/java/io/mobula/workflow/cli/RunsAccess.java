package io.mobula.workflow.cli;

import io.mobula.run.RunClient;
import io.mobula.run.log.RunCommand;
import io.mobula.workflow.Comparison;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;

/** The operations that {@code mobula runs} needs, and that the package of workflows does not make public. */
public interface RunsAccess {
    WorkflowException refusal(WorkflowException.Code code, String message);

    /** A sentence with the path of an inner step of this name; empty if there is none. */
    String suggestPath(Run<?> run, String step);

    void send(Run<?> run, RunCommand.Send signal);

    /** Compares the run with the code that is registered under the name of its workflow. */
    Comparison compareWithRegistered(RunClient client, String id);
}
