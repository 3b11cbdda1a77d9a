package io.mobula.control.client;

import io.mobula.code.Manifest;
import io.mobula.core.control.Job;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import java.util.Optional;

/**
 * A job, as recorded in the control log.
 *
 * @param name the driver's display name
 * @param home the node that the driver is connected to; it reports the driver's death
 * @param code hashes of the files in the job's class path
 * @param tokenName the unique name of the driver's token; empty if a node has lent the credential
 * @param offersFiles whether executors ask the driver for its files
 */
public record JobSpec(
        String name,
        ProcessId home,
        Manifest code,
        JobShare jobShare,
        Optional<String> tokenName,
        boolean offersFiles) {

    public JobSpec(String name, ProcessId home, Manifest code, JobShare jobShare) {
        this(name, home, code, jobShare, Optional.empty(), false);
    }

    public static JobSpec of(Job job) {
        var code = new Manifest(job.code().stream()
                .map(part -> new Manifest.Entry(part.name(), part.sha256(), part.sizeBytes()))
                .toList());
        return new JobSpec(job.name(), job.home(), code, job.jobShare(), job.tokenName(), job.offersFiles());
    }

    public Job toLog() {
        return new Job(
                name,
                home,
                code.entries().stream()
                        .map(entry -> new Job.CodePart(entry.name(), entry.sha256(), entry.sizeBytes()))
                        .toList(),
                jobShare,
                tokenName,
                offersFiles);
    }
}
