package io.mobula.serve;

import java.util.List;
import java.util.function.Function;

/**
 * The state of all deployments of a cluster, from the latest reports of their replicas. Rates and percentiles cover the last ten seconds.
 *
 * @param deployments ordered by name
 */
public record ServeStatus(List<DeploymentStatus> deployments) {
    /** The state of a deployment. */
    public enum State {
        /** All replicas are ready, except for those that autoscaling is adding. */
        RUNNING,
        /** A first deploy or an update is in progress, or a canary or shadow waits for its promotion. */
        UPDATING,
        /** Fewer replicas are ready than the deployment should have. */
        DEGRADED,
        /** The replicas finish their requests and end. */
        REMOVING
    }

    /**
     * One deployment.
     *
     * @param type the name of the deployed class
     * @param version the version that serves; each deployment counts from 1. 0 until the first version serves
     * @param targetVersion the version that was deployed last. Differs from {@code version} during an update
     * @param targetReplicas the number of replicas that the deployment should have
     * @param routes the HTTP routes, such as {@code POST /digits}; models as {@code /v2/models/…}
     * @param traffic the sum over all replicas
     */
    public record DeploymentStatus(
            String name,
            String type,
            State state,
            long version,
            long targetVersion,
            int targetReplicas,
            List<String> routes,
            Traffic traffic,
            List<ReplicaStatus> replicas) {
        public DeploymentStatus {
            routes = List.copyOf(routes);
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * One replica of a deployment.
     *
     * @param version the version that the replica runs
     * @param state {@code STARTING}, {@code READY}, {@code STALLED} or {@code DRAINING}. A stalled replica is blocked by late work, and gets no requests
     * @param node the name of the replica's node; empty while it starts
     * @param ongoing the number of requests that the replica is running
     */
    public record ReplicaStatus(String id, long version, String state, String node, int ongoing, Traffic traffic) {}

    /**
     * The traffic of a replica or a deployment.
     *
     * @param requests the number of requests since the replicas started
     * @param errors the number of requests that failed in the user's code since the replicas started
     * @param p50Millis the median time that a request spends in the replica. For a deployment, the value of the slowest replica
     * @param p99Millis the 99th percentile of the same time
     */
    public record Traffic(
            long requests,
            long errors,
            double requestsPerSecond,
            double errorsPerSecond,
            double p50Millis,
            double p99Millis) {
        static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0);

        Traffic plus(Traffic other) {
            return new Traffic(
                    requests + other.requests,
                    errors + other.errors,
                    requestsPerSecond + other.requestsPerSecond,
                    errorsPerSecond + other.errorsPerSecond,
                    Math.max(p50Millis, other.p50Millis),
                    Math.max(p99Millis, other.p99Millis));
        }
    }

    public ServeStatus {
        deployments = List.copyOf(deployments);
    }

    /** Formats the status as a table for a terminal. The text ends with a line break. */
    public String print() {
        return print(_ -> List.of());
    }

    /** @param remarks further lines about the deployment with this name */
    String print(Function<String, List<String>> remarks) {
        if (deployments.isEmpty()) return "Nothing is deployed.\n";
        var out = new StringBuilder();
        for (DeploymentStatus d : deployments) {
            long ready =
                    d.replicas().stream().filter(r -> r.state().equals("READY")).count();
            out.append("%s  %s  %s  version %d%s  replicas %d/%d%n"
                    .formatted(
                            d.name(),
                            d.state(),
                            d.type(),
                            d.version(),
                            d.targetVersion() == d.version() ? "" : " → " + d.targetVersion(),
                            ready,
                            d.targetReplicas()));
            out.append("  %s%n".formatted(line(d.traffic())));
            if (!d.routes().isEmpty()) out.append("  %s%n".formatted(String.join("  ", d.routes())));
            for (ReplicaStatus r : d.replicas()) {
                out.append("  %-24s v%-4d %-9s %-20s ongoing %-4d %s%n"
                        .formatted(
                                r.id(),
                                r.version(),
                                r.state(),
                                r.node().isEmpty() ? "-" : r.node(),
                                r.ongoing(),
                                line(r.traffic())));
            }
            for (String remark : remarks.apply(d.name())) out.append("  %s%n".formatted(remark));
        }
        return out.toString();
    }

    private static String line(Traffic t) {
        return "%.1f req/s  %.1f errors/s  p50 %.1f ms  p99 %.1f ms"
                .formatted(t.requestsPerSecond(), t.errorsPerSecond(), t.p50Millis(), t.p99Millis());
    }
}
