package io.mobula.control.client;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;

/** One row in the list of jobs. */
public record ListedJob(ProcessId driver, String name, ProcessId home, State state, JobShare jobShare) {
    public enum State {
        RUNNING,
        /** The driver is dead, but a detached actor of the job lives. */
        LINGERING
    }
}
