package io.mobula.project;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Transaction;
import io.mobula.control.client.ControlClient;
import io.mobula.core.message.Demand;
import io.mobula.core.share.Compute;
import io.mobula.core.share.NodeShares;
import io.mobula.core.share.QuotaLease;
import io.mobula.project.usage.ShareCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Records a node's leases in the journal. The leases of all nodes for one project are the header of one stream, and each
 * change expects the version that it has read, so two nodes never take the same part of a quota.
 */
record QuotaLeases(Journal journal, UUID cluster, ControlClient control, ShareKeeper keeper) {
    /** Belongs to no project. It is not in the cluster's folder, whose watchers these changes would wake. */
    private static final String PREFIX = "~lease/";

    /** The recent use changes all the time, so it is recorded again only if it differs by this much. */
    private static final Compute NOTABLE = new Compute(Demand.UNIT / 10, Demand.UNIT / 10);

    /** Changes nothing if another node is faster. */
    void renew(ProjectName project) throws IOException {
        String name = PREFIX + project;
        Optional<Journal.Stream> stream = journal.find(name);
        var leases = new ArrayList<QuotaLease>();
        if (stream.isPresent())
            leases.addAll(ShareCodec.decode(cluster, stream.get().header()));
        Optional<QuotaLease> recorded = leases.stream()
                .filter(lease -> lease.node().equals(control.self()))
                .findAny();
        recorded.ifPresent(leases::remove);
        leases.removeIf(lease -> control.published().deaths().contains(lease.node()));

        NodeShares.Renewal renewal = keeper.renew(project, leases);
        if (renewal.lease().isEmpty()
                || recorded.isEmpty()
                || differs(recorded.get(), renewal.lease().get(), leases)) {
            renewal.lease().ifPresent(leases::add);
            var change = new Transaction()
                    .expect(name, stream.map(Journal.Stream::version).orElse(Journal.ABSENT));
            if (leases.isEmpty()) change.delete(name);
            else change.setHeader(name, ShareCodec.encode(cluster, leases));
            if (journal.write(change).join().isEmpty()) return;
        }
        keeper.renewed(project, renewal);
    }

    /** The usage matters only to other nodes with a lease. */
    private static boolean differs(QuotaLease old, QuotaLease next, List<QuotaLease> others) {
        if (!old.committed().equals(next.committed())) return true;
        Compute drift = old.recent().max(next.recent()).minus(old.recent().min(next.recent()));
        return !others.isEmpty() && (!old.usage().equals(next.usage()) || !drift.fitsIn(NOTABLE));
    }
}
