package io.mobula.serve;

import io.mobula.serve.core.FleetState;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Holds back the routing table of a restored controller, while it may list dead replicas. Each dead replica would cost a
 * request one retry. Confined to the thread of the controller's loop.
 */
final class TableHold {
    private static final long MAX_NANOS = 3_000_000_000L;

    private OptionalLong untilNanos = OptionalLong.empty();

    void begin(long nowNanos) {
        untilNanos = OptionalLong.of(nowNanos + MAX_NANOS);
    }

    boolean isOn() {
        return untilNanos.isPresent();
    }

    /** Ends the hold if all ready replicas have answered or its time has passed. Returns whether this call has ended it. */
    boolean tryEnd(FleetState fleet, Map<String, ReplicaMonitor> replicas, long nowNanos) {
        if (untilNanos.isEmpty()) return false;
        boolean isConfirmed = fleet.deployments().values().stream()
                .flatMap(deployment -> deployment.ready().stream())
                .map(replica -> replicas.get(replica.id()))
                .allMatch(monitor -> monitor == null || monitor.report().isPresent());
        if (!isConfirmed && nowNanos - untilNanos.getAsLong() < 0) return false;
        untilNanos = OptionalLong.empty();
        return true;
    }
}
