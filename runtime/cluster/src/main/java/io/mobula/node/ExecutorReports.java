package io.mobula.node;

import io.mobula.core.control.ControlEntry.ExecutorDown;
import io.mobula.core.id.ProcessId;
import io.mobula.output.TaskOutputs;
import io.mobula.system.LazyLogger;
import io.mobula.watch.EventLog;
import io.mobula.watch.Severity;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;

/**
 * Says why an executor could not start, was replaced or has ended: in the node's log, in its events, and to the job.
 *
 * @param node the name of this node
 */
record ExecutorReports(String node, EventLog events, TaskOutputs outputs) {
    private static final Logger LOG = LazyLogger.of(JobExecutors.class);

    /** The end of an executor, as the control log records it. */
    record End(ExitBlame blame, String why) {
        ExecutorDown of(ProcessId executor) {
            return new ExecutorDown(executor, blame.cause(), why, blame.ran(), blame.blamed());
        }
    }

    void cannotStart(String what, IOException why) {
        LOG.error("Could not start {}", what, why);
        events.addSeldom(Severity.ERROR, node, what + " cannot be started: " + why);
    }

    void replaced(ExecutorHandle handle, String why) {
        LOG.warn("The process of {} (pid {}) is replaced: {}", handle.job, handle.process.pid(), why);
        events.add(
                Severity.WARNING,
                handle.job.toString(),
                node + " replaces the process that runs this job's tasks: " + why);
    }

    static End normalEnd(ExecutorProcess process) {
        return new End(ExitBlame.of(ExitBlame.Reason.NORMAL, List.of(), process.heapBytes()), "its work here is done");
    }

    /** Finds and reports the reason for an end that nobody has asked for. */
    End unexpectedEnd(ExecutorHandle handle, ExecutorExit exit) {
        ExecutorProcess process = handle.process;
        ExitBlame blame = ExitBlame.of(
                process.killed().map(ExecutorProcess.Killed::why).orElseGet(exit::why),
                process.unfinishedBodies(),
                process.heapBytes());
        String why = process.killed()
                .map(reason -> "its node ended it: " + reason.words())
                .orElseGet(() -> exit.describe(process.heapBytes()));
        String job = handle.job.toString();
        LOG.error("The process of {} (pid {}) has ended: {}", job, process.pid(), why);
        events.add(Severity.ERROR, job, "the process that ran this job's tasks on " + node + " has ended: " + why);
        // A process that has not registered has no tasks whose failure would tell the program.
        if (!handle.hasEnlisted())
            outputs.openStream(job, "mobula " + node)
                    .ifPresent(stream -> stream.printError("WARN this job's process did not start: " + why));
        return new End(blame, why);
    }
}
