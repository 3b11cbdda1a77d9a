package io.mobula.serve.monitor;

import io.mobula.api.spi.PrintableText;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.ErrorLimit;
import io.mobula.serve.core.FleetEvent;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.ReplicaHealth;
import io.mobula.serve.core.ReplicaState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last decisions about each deployment and the faults of its replicas, in words for people. Runs in the controller's loop. */
public final class Decisions {
    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);
    private static final int MOST_KEPT = 10;
    private static final int MAX_CAUSE_CHARS = 500;

    private record Faults(long count, long lastMillis, String lastCause) {
        RolloutDetails.Decision summary() {
            return new RolloutDetails.Decision(lastMillis, "Faults of replicas: " + count + ". The last: " + lastCause);
        }
    }

    /** By deployment. Not stored, so a restarted controller counts from zero. */
    private final Map<String, Faults> faults = new LinkedHashMap<>();

    private final Map<String, List<RolloutDetails.Decision>> byDeployment = new LinkedHashMap<>();
    private final LongUnaryOperator ordinals;

    /** @param ordinals gives the version number that users see */
    public Decisions(LongUnaryOperator ordinals) {
        this.ordinals = ordinals;
    }

    /**
     * Notes an event that will scale, promote or roll back a deployment.
     *
     * @param before the deployment before the event
     */
    public void note(DeploymentState before, FleetEvent event) {
        long version = ordinals.applyAsLong(before.wanted().version());
        String text = switch (event) {
            case FleetEvent.ScaleAsked scale ->
                "Scaled from " + before.served().orElseThrow().replicas() + " to " + scale.replicas() + " replicas: "
                        + scale.reason();
            case FleetEvent.PromotionAsked promotion ->
                "Promoted version " + version + " to " + promotion.percent() + " % of the requests";
            case FleetEvent.RollbackAsked rollback ->
                "Rolled back from version " + version + " to "
                        + ordinals.applyAsLong(
                                before.rollbackTarget().orElseThrow().version()) + ": " + rollback.reason();
            default -> throw new IllegalArgumentException(event + " is no decision");
        };
        LOG.info("Deployment {}: {}", before.name(), text);
        var kept = new ArrayList<>(of(before.name()));
        if (kept.size() == MOST_KEPT) kept.removeFirst();
        kept.add(new RolloutDetails.Decision(System.currentTimeMillis(), text));
        byDeployment.put(before.name(), List.copyOf(kept));
    }

    /**
     * Logs the end of a replica.
     *
     * @param fleet the state that still contains the replica
     */
    public void logEnd(FleetState fleet, ReplicaState replica, Throwable thrown) {
        LOG.warn("{}", ReplicaEnds.warning(fleet, replica, thrown));
    }

    /** Counts the end of a replica as a fault if the replica was serving. */
    public void countEnd(FleetState fleet, ReplicaState replica, Throwable thrown) {
        if (replica.takesRequests() && ReplicaEnds.isNeeded(fleet, replica))
            addFault(fleet, replica.id(), ReplicaEnds.ended(replica.id(), thrown));
    }

    /** Logs the new state of a replica. A worn one counts as a fault now, and a hung or broken one at its end. */
    public void noteHealth(FleetState fleet, String replica, ReplicaHealth.Decision health) {
        String text = "Replica " + replica + " is " + health.state() + ": " + health.reason();
        LOG.warn("{}", text);
        if (health.state() == ReplicaHealth.State.WORN) addFault(fleet, replica, text);
    }

    private void addFault(FleetState fleet, String replica, String cause) {
        String shown = PrintableText.of(cause.substring(0, Math.min(cause.length(), MAX_CAUSE_CHARS)));
        fleet.holding(replica)
                .ifPresent(deployment -> faults.compute(
                        deployment.name(),
                        (_, known) ->
                                new Faults(known == null ? 1 : known.count + 1, System.currentTimeMillis(), shown)));
    }

    private List<RolloutDetails.Decision> of(String deployment) {
        return byDeployment.getOrDefault(deployment, List.of());
    }

    public RolloutDetails details(DeploymentState deployment) {
        DeploymentState.Plan wanted = deployment.wanted();
        Optional<Long> rollback = deployment.rollbackTarget().map(plan -> ordinals.applyAsLong(plan.version()));
        var shown = new ArrayList<>(of(deployment.name()));
        Optional.ofNullable(faults.get(deployment.name())).map(Faults::summary).ifPresent(shown::add);
        return new RolloutDetails(
                deployment.served().orElse(wanted).scaling().map(RolloutDetails.Scaling::of),
                deployment
                        .split()
                        .map(split -> new RolloutDetails.Candidate(
                                ordinals.applyAsLong(wanted.version()), split.kind(), split.percent())),
                rollback,
                wanted.errorLimit()
                        .filter(_ -> deployment.watched() && rollback.isPresent())
                        .map(ErrorLimit::share),
                List.copyOf(shown));
    }

    public void forget(String deployment) {
        byDeployment.remove(deployment);
        faults.remove(deployment);
    }

    public Map<String, List<RolloutDetails.Decision>> snapshot() {
        return Map.copyOf(byDeployment);
    }

    public void restore(Map<String, List<RolloutDetails.Decision>> saved) {
        byDeployment.putAll(saved);
    }
}
