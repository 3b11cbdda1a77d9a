package io.mobula.control.codec;

import io.mobula.control.client.ListedJob;
import io.mobula.control.proto.ListedJobsProto;
import io.mobula.core.message.JobShare;
import io.mobula.wire.CommonProtos;
import java.util.List;

/** Converts lists of jobs to and from Protobuf. */
public final class JobsCodec {
    private JobsCodec() {}

    public static ListedJobsProto encode(List<ListedJob> jobs) {
        var proto = ListedJobsProto.newBuilder();
        for (ListedJob job : jobs) {
            proto.addJobs(ListedJobsProto.Job.newBuilder()
                    .setDriver(CommonProtos.process(job.driver()))
                    .setName(job.name())
                    .setHome(CommonProtos.process(job.home()))
                    .setLingering(job.state() == ListedJob.State.LINGERING)
                    .setWeight(job.jobShare().weight())
                    .setQuota(job.jobShare().quota())
                    .setProject(job.jobShare().project().toField()));
        }
        return proto.build();
    }

    public static List<ListedJob> decode(ListedJobsProto proto) {
        return proto.getJobsList().stream()
                .map(job -> new ListedJob(
                        CommonProtos.process(job.getDriver()),
                        job.getName(),
                        CommonProtos.process(job.getHome()),
                        job.getLingering() ? ListedJob.State.LINGERING : ListedJob.State.RUNNING,
                        JobShare.fromMessage(job.getWeight(), job.getQuota(), job.getProject())))
                .toList();
    }
}
