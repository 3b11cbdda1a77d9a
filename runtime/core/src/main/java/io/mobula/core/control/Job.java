package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import java.util.List;
import java.util.Optional;

/**
 * A job in the control log: a driver and the code that its tasks need.
 *
 * @param home the node that checks whether the driver is alive
 * @param tokenName the unique name of the driver's token; empty if a node has lent the credential, or if the log does not name it
 * @param offersFiles whether executors ask the driver for its files
 */
public record Job(
        String name,
        ProcessId home,
        List<CodePart> code,
        JobShare jobShare,
        Optional<String> tokenName,
        boolean offersFiles) {
    public Job(String name, ProcessId home, List<CodePart> code, JobShare jobShare) {
        this(name, home, code, jobShare, Optional.empty(), false);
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
