package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.monitor.RolloutDetails;
import java.util.List;
import java.util.Map;

/**
 * The stored state of the {@link Controller}, from which it continues after a restart.
 *
 * @param nextReplica the number of the next replica
 * @param nextVersion the number of the next version
 * @param table the version of the last published {@link Table}
 * @param replicas the replicas whose handle is known
 * @param listeners the HTTP listeners, in the order in which they were first opened
 * @param decisions by deployment
 * @param lastOrdinals the highest version number that users have seen, by deployment
 */
record ControllerSnapshot(
        List<DeploymentState> deployments,
        long nextReplica,
        long nextVersion,
        long table,
        List<Version> versions,
        List<Live> replicas,
        List<Listener> listeners,
        Map<String, List<RolloutDetails.Decision>> decisions,
        Map<String, Long> lastOrdinals) {
    /**
     * A version of a deployment.
     *
     * @param number unique among the versions of all deployments
     * @param ordinal the version number that users see; each deployment counts from 1
     * @param files the digests of the files that its factory has read
     */
    record Version(
            long number,
            Facts facts,
            VersionIdentity identity,
            long ordinal,
            ActorHandle<Starter> starter,
            Map<String, String> files) {}

    /** A replica that was running when the snapshot was taken. */
    record Live(String id, ActorHandle<Replica> handle) {}

    ControllerSnapshot {
        deployments = List.copyOf(deployments);
        versions = List.copyOf(versions);
        replicas = List.copyOf(replicas);
        listeners = List.copyOf(listeners);
    }
}
