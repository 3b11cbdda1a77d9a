package io.mobula.project.usage;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import io.mobula.core.share.Allowance;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.Compute;
import io.mobula.core.share.QuotaLease;
import io.mobula.core.share.Usage;
import io.mobula.core.share.UsageReport;
import io.mobula.project.proto.AllowancesProto;
import io.mobula.project.proto.ComputeProto;
import io.mobula.project.proto.LeasesProto;
import io.mobula.project.proto.UsageProto;
import io.mobula.project.proto.UsageReportProto;
import io.mobula.wire.CommonProtos;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;

/** Converts usage, allowances and leases to Protobuf and back. */
public final class ShareCodec {
    private ShareCodec() {}

    public static UsageReportProto encode(UsageReport report) {
        var proto = UsageReportProto.newBuilder().setSerial(report.serial());
        report.jobs()
                .forEach((job, usage) -> proto.addJobs(UsageReportProto.Job.newBuilder()
                        .setDriver(CommonProtos.process(job))
                        .setUsage(usage(usage))));
        return proto.build();
    }

    public static AllowancesProto encode(Allowances allowances) {
        var proto = AllowancesProto.newBuilder().setSerial(allowances.serial());
        allowances
                .jobs()
                .forEach((job, one) -> proto.addJobs(AllowancesProto.Job.newBuilder()
                        .setDriver(CommonProtos.process(job))
                        .setProject(one.project().text())
                        .setQuota(compute(one.quota()))
                        .setLimit(compute(one.limit()))));
        return proto.build();
    }

    public static byte[] encode(UUID cluster, List<QuotaLease> leases) {
        var proto = LeasesProto.newBuilder().setCluster(CommonProtos.id(cluster));
        for (QuotaLease lease : leases)
            proto.addLeases(LeasesProto.Lease.newBuilder()
                    .setNode(CommonProtos.process(lease.node()))
                    .setCommitted(compute(lease.committed()))
                    .setRecent(compute(lease.recent()))
                    .setUsage(usage(lease.usage())));
        return proto.build().toByteArray();
    }

    public static UsageReport decode(UsageReportProto proto) {
        var jobs = new HashMap<ProcessId, Usage>();
        for (UsageReportProto.Job job : proto.getJobsList())
            jobs.put(CommonProtos.process(job.getDriver()), usage(job.getUsage()));
        return new UsageReport(proto.getSerial(), jobs);
    }

    public static Allowances decode(AllowancesProto proto) {
        var jobs = new HashMap<ProcessId, Allowance>();
        for (AllowancesProto.Job job : proto.getJobsList())
            jobs.put(
                    CommonProtos.process(job.getDriver()),
                    new Allowance(new ProjectName(job.getProject()), compute(job.getQuota()), compute(job.getLimit())));
        return new Allowances(proto.getSerial(), jobs);
    }

    /** Ignores the leases of another cluster, which come from its backup. */
    public static List<QuotaLease> decode(UUID cluster, byte[] bytes) throws IOException {
        LeasesProto proto = LeasesProto.parseFrom(bytes);
        if (!CommonProtos.id(proto.getCluster()).equals(cluster)) return List.of();
        return proto.getLeasesList().stream()
                .map(lease -> new QuotaLease(
                        CommonProtos.process(lease.getNode()),
                        compute(lease.getCommitted()),
                        compute(lease.getRecent()),
                        usage(lease.getUsage())))
                .toList();
    }

    private static UsageProto usage(Usage usage) {
        var proto = UsageProto.newBuilder().setHeld(compute(usage.held())).setRunning(compute(usage.running()));
        for (Usage.Batch batch : usage.wanted())
            proto.addWanted(
                    UsageProto.Batch.newBuilder().setEach(compute(batch.each())).setCount(batch.count()));
        return proto.build();
    }

    private static Usage usage(UsageProto proto) {
        return new Usage(
                compute(proto.getHeld()),
                compute(proto.getRunning()),
                proto.getWantedList().stream()
                        .map(batch -> new Usage.Batch(compute(batch.getEach()), batch.getCount()))
                        .toList());
    }

    private static ComputeProto compute(Compute amount) {
        return ComputeProto.newBuilder()
                .setCpus(amount.cpus())
                .setGpus(amount.gpus())
                .build();
    }

    private static Compute compute(ComputeProto proto) {
        return new Compute(proto.getCpus(), proto.getGpus());
    }
}
