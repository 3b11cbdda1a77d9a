package io.mobula.project;

import io.mobula.core.share.Compute;
import io.mobula.core.share.QuotaLease;
import io.mobula.core.share.Usage;
import io.mobula.project.proto.ComputeProto;
import io.mobula.project.proto.LeasesProto;
import io.mobula.project.proto.UsageProto;
import io.mobula.wire.CommonProtos;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** Converts the leases of quotas to Protobuf and back. */
final class ShareCodec {
    private ShareCodec() {}

    static byte[] encode(UUID cluster, List<QuotaLease> leases) {
        var proto = LeasesProto.newBuilder().setCluster(CommonProtos.id(cluster));
        for (QuotaLease lease : leases)
            proto.addLeases(LeasesProto.Lease.newBuilder()
                    .setNode(CommonProtos.process(lease.node()))
                    .setCommitted(compute(lease.committed()))
                    .setRecent(compute(lease.recent()))
                    .setUsage(usage(lease.usage())));
        return proto.build().toByteArray();
    }

    /** Ignores the leases of another cluster, which come from its backup. */
    static List<QuotaLease> decode(UUID cluster, byte[] bytes) throws IOException {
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
