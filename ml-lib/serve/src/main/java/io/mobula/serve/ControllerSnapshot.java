package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.spi.AddedField;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.monitor.RolloutDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
            long ordinal,
            ActorHandle<Starter> starter,
            @AddedField Optional<Map<String, String>> files) {
        /** Reads snapshots of earlier releases, which have no files. */
        Version(long number, Facts facts, long ordinal, ActorHandle<Starter> starter) {
            this(number, facts, ordinal, starter, Optional.empty());
        }

        /** Reads snapshots of earlier releases, which have no ordinal. */
        Version(long number, Facts facts, ActorHandle<Starter> starter) {
            this(number, facts, 1, starter);
        }
    }

    /** A replica that was running when the snapshot was taken. */
    record Live(String id, ActorHandle<Replica> handle) {}

    /** Reads snapshots of earlier releases, which have no listeners. */
    ControllerSnapshot(
            List<DeploymentState> deployments,
            long nextReplica,
            long nextVersion,
            long table,
            List<Version> versions,
            List<Live> replicas) {
        this(deployments, nextReplica, nextVersion, table, versions, replicas, List.of());
    }

    /** Reads snapshots of earlier releases, which have no decisions. */
    ControllerSnapshot(
            List<DeploymentState> deployments,
            long nextReplica,
            long nextVersion,
            long table,
            List<Version> versions,
            List<Live> replicas,
            List<Listener> listeners) {
        this(deployments, nextReplica, nextVersion, table, versions, replicas, listeners, Map.of());
    }

    /** Reads snapshots of earlier releases, which have only the ordinals of the versions that are left. */
    ControllerSnapshot(
            List<DeploymentState> deployments,
            long nextReplica,
            long nextVersion,
            long table,
            List<Version> versions,
            List<Live> replicas,
            List<Listener> listeners,
            Map<String, List<RolloutDetails.Decision>> decisions) {
        this(deployments, nextReplica, nextVersion, table, versions, replicas, listeners, decisions, Map.of());
    }

    ControllerSnapshot {
        deployments = List.copyOf(deployments);
        versions = List.copyOf(versions);
        replicas = List.copyOf(replicas);
        listeners = List.copyOf(listeners);
    }
}
