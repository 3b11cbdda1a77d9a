package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import java.util.List;
import java.util.Optional;

/**
 * A cluster with a single node that never dies.
 *
 * @param jobShare the quota of its only job
 */
public record SingleNodeCluster(Site site, JobShare jobShare) implements ClusterInfo {
    @Override
    public JobShare jobShare(ProcessId job) {
        return jobShare;
    }

    @Override
    public List<Site> nodes() {
        return List.of(site);
    }

    @Override
    public Optional<Site> node(ProcessId id) {
        return id.equals(site.node()) ? Optional.of(site) : Optional.empty();
    }

    /** This directory is not replicated, so a large snapshot delays nothing. */
    @Override
    public int maxInlineSnapshotBytes() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean lives(ProcessId process) {
        return true;
    }
}
