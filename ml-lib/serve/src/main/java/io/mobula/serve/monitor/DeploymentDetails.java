package io.mobula.serve.monitor;

import io.mobula.api.spi.AddedField;
import java.util.List;
import java.util.Optional;

/**
 * The routes and the history of a deployment. The history begins again when the controller restarts.
 *
 * @param routes the paths for {@code POST} of the version that serves
 * @param traffic the oldest interval first
 * @param versions the oldest first
 */
public record DeploymentDetails(
        List<String> routes,
        boolean needsToken,
        List<Interval> traffic,
        List<Version> versions,
        RolloutDetails rollout) {
    /**
     * The requests that ended in one interval. Latencies are those within the replicas, and 0 without requests.
     *
     * @param errors the requests that failed in the user's code
     * @param refused the HTTP requests that a listener answered with 503 or 504, or with 500 because they have crashed replicas
     */
    public record Interval(
            long endMillis,
            long lengthMillis,
            long requests,
            long errors,
            long refused,
            long p50Nanos,
            long p90Nanos,
            long p99Nanos) {}

    /**
     * @param problem why the controller has given up the version; empty if it has not
     * @param end empty while the version starts or serves, and after a later one has replaced it
     */
    public record Version(
            long number,
            String type,
            int replicas,
            long deployedMillis,
            String problem,
            @AddedField Optional<End> end) {
        public Version(long number, String type, int replicas, long deployedMillis, String problem) {
            this(number, type, replicas, deployedMillis, problem, Optional.empty());
        }
    }

    /** The way in which a version was given up. */
    public enum End {
        /** Its replicas did not start. */
        FAILED,
        /** The controller has rolled it back, because too many requests failed. */
        ROLLED_BACK_ON_ERRORS,
        ROLLED_BACK_BY_USER,
        /** A user has deployed another version, or removed the deployment, before this one served. */
        WITHDRAWN
    }
}
