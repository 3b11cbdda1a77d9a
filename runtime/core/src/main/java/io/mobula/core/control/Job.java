package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import java.util.List;

/**
 * A job in the control log: a driver and the code that its tasks need.
 *
 * @param home the node that checks whether the driver is alive
 * @param knowsProjects whether the driver can dial executors that lack the cluster's token, unlike those of earlier releases
 */
public record Job(String name, ProcessId home, List<CodePart> code, JobShare jobShare, boolean knowsProjects) {
    public Job(String name, ProcessId home, List<CodePart> code, JobShare jobShare) {
        this(name, home, code, jobShare, false);
    }

    public Job(String name, ProcessId home, List<CodePart> code) {
        this(name, home, code, JobShare.USUAL);
    }

    public Job {
        code = List.copyOf(code);
    }

    /** One entry of the class path, identified by its content. */
    public record CodePart(String name, String sha256, long sizeBytes) {}
}
