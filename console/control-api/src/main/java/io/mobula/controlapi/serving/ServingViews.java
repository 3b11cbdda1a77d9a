package io.mobula.controlapi.serving;

import io.mobula.controlapi.operation.Texts;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.ServeStatus.DeploymentStatus;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.VersionLabel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the state of serving to the schemas of the API. */
final class ServingViews {
    record Serving(List<String> listeners, List<Deployment> deployments) {}

    record Deployment(
            String name,
            String type,
            ServeStatus.State state,
            long version,
            long targetVersion,
            long readyReplicas,
            int targetReplicas,
            List<String> routes,
            ServeStatus.Traffic traffic) {}

    record Details(
            Deployment deployment,
            List<String> listeners,
            List<String> paths,
            boolean needsToken,
            List<ServeStatus.ReplicaStatus> replicas,
            List<Version> versions,
            List<Interval> history,
            Optional<RolloutDetails.Scaling> autoscaling,
            Optional<RolloutDetails.Candidate> candidate,
            Optional<Long> rollbackVersion,
            Optional<Double> errorLimit,
            List<Decision> decisions) {}

    record Decision(Instant at, String text) {}

    record Version(
            long version,
            String type,
            int replicas,
            long readyReplicas,
            Instant deployedAt,
            Optional<VersionLabel.Model> model,
            Optional<DeploymentDetails.End> end,
            Optional<String> problem) {}

    record Interval(
            Instant endedAt,
            long lengthMillis,
            long requests,
            long errors,
            long refused,
            Optional<Double> p50Millis,
            Optional<Double> p90Millis,
            Optional<Double> p99Millis) {}

    private ServingViews() {}

    static Deployment deployment(DeploymentStatus status) {
        return new Deployment(
                status.name(),
                status.type(),
                status.state(),
                status.version(),
                status.targetVersion(),
                ready(status).count(),
                status.targetReplicas(),
                status.routes(),
                status.traffic());
    }

    /** @param shown how far the history goes back from its newest interval */
    static Details details(
            DeploymentStatus status,
            DeploymentDetails more,
            Map<Long, VersionLabel> labels,
            List<String> listeners,
            Duration shown) {
        List<DeploymentDetails.Interval> traffic = more.traffic();
        return new Details(
                deployment(status),
                listeners,
                more.routes(),
                more.needsToken(),
                status.replicas(),
                more.versions().reversed().stream()
                        .map(version -> version(version, labels, status))
                        .toList(),
                traffic.stream()
                        .filter(interval -> traffic.getLast().endMillis() - interval.endMillis() < shown.toMillis())
                        .map(ServingViews::interval)
                        .toList(),
                more.rollout().autoscaling(),
                more.rollout().candidate(),
                more.rollout().rollbackVersion(),
                more.rollout().errorLimit(),
                more.rollout().decisions().reversed().stream()
                        .map(decision -> new Decision(Instant.ofEpochMilli(decision.atMillis()), decision.text()))
                        .toList());
    }

    private static Stream<ServeStatus.ReplicaStatus> ready(DeploymentStatus status) {
        return status.replicas().stream().filter(replica -> replica.state().equals("READY"));
    }

    private static Version version(
            DeploymentDetails.Version version, Map<Long, VersionLabel> labels, DeploymentStatus status) {
        return new Version(
                version.number(),
                version.type(),
                version.replicas(),
                ready(status)
                        .filter(replica -> replica.version() == version.number())
                        .count(),
                Instant.ofEpochMilli(version.deployedMillis()),
                Optional.ofNullable(labels.get(version.number())).flatMap(VersionLabel::model),
                version.end(),
                Texts.unlessEmpty(version.problem()));
    }

    private static Interval interval(DeploymentDetails.Interval interval) {
        Optional<DeploymentDetails.Interval> busy = Optional.of(interval).filter(it -> it.requests() > 0);
        return new Interval(
                Instant.ofEpochMilli(interval.endMillis()),
                interval.lengthMillis(),
                interval.requests(),
                interval.errors(),
                interval.refused(),
                busy.map(it -> millis(it.p50Nanos())),
                busy.map(it -> millis(it.p90Nanos())),
                busy.map(it -> millis(it.p99Nanos())));
    }

    static double millis(long nanos) {
        return nanos / 1e6;
    }
}
