package io.mobula.serve.core;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of one deployment: the version that was deployed last, the version that serves, and the replicas of both. They differ during an update.
 *
 * @param name unique among the existing deployments
 * @param wanted the version that was deployed last and should serve
 * @param served the last version of which all replicas were ready. If it is not {@code wanted}, an update is in progress. Empty until the first deploy has succeeded
 * @param deadlineNanos the time at which an unfinished update fails. After the update, the time at which {@code watched} ends
 * @param removing whether the deployment is being removed: its replicas drain, and no new ones start
 * @param backoff the pause before failed replicas are replaced
 * @param replicas the replicas of all versions, oldest first
 * @param split present while {@code wanted} runs beside {@code served} and waits for its promotion
 * @param previous the version that served before {@code served}. It has no replicas, and is kept for a rollback
 * @param watched whether the error limit of {@code wanted} holds
 */
public record DeploymentState(
        String name,
        Plan wanted,
        Optional<Plan> served,
        long deadlineNanos,
        boolean removing,
        Backoff backoff,
        List<ReplicaState> replicas,
        Optional<Split> split,
        Optional<Plan> previous,
        boolean watched) {
    /**
     * A version of a deployment.
     *
     * @param version the number of the version; grows with each deploy, over all deployments
     * @param replicas the number of replicas that should be ready; only scaling changes it
     */
    public record Plan(long version, int replicas, Optional<ScalingRule> scaling, Optional<ErrorLimit> errorLimit) {
        public Plan {
            if (replicas < scaling.map(ScalingRule::min).orElse(1))
                throw new IllegalArgumentException("a plan for " + replicas + " replicas");
        }

        /** A plan without rules. */
        public Plan(long version, int replicas) {
            this(version, replicas, Optional.empty(), Optional.empty());
        }

        /** Returns the plan with the number of replicas that is nearest to this one and that its scaling allows. */
        Plan scaled(int to) {
            return scaling.map(rule -> new Plan(version, rule.clamp(to), scaling, errorLimit))
                    .orElse(this);
        }
    }

    public DeploymentState {
        replicas = List.copyOf(replicas);
    }

    /** Whether the wanted version does not serve yet. */
    public boolean updating() {
        return !removing && !served.equals(Optional.of(wanted));
    }

    /** Whether a deploy, a promotion or a rollback is in progress and will have a result. */
    public boolean pending() {
        return updating() && split.filter(Split::started).isEmpty();
    }

    /**
     * The number of replicas that autoscaling has added and that are still starting. Replacements after a failure and the replicas of the minimum do not count.
     *
     * @param limitNanos a replica that has been starting for longer does not count
     */
    public long scalingUp(long limitNanos, long nowNanos) {
        if (wanted.scaling().filter(rule -> ready().size() >= rule.min()).isEmpty()
                || backoff.hasRecentFailure(nowNanos)) return 0;
        return replicas.stream()
                .filter(replica ->
                        replica.is(ReplicaState.Phase.STARTING) && nowNanos - replica.sinceNanos() < limitNanos)
                .count();
    }

    /** The version to which a rollback would return; empty if there is none, or if a rollback is in progress. */
    public Optional<Plan> rollbackTarget() {
        if (removing) return Optional.empty();
        return (updating() ? served : previous).filter(plan -> plan.version() < wanted.version());
    }

    /** The number of replicas that should take requests once the last deploy has ended. */
    public int targetReplicas() {
        return split.map(beside -> served.orElseThrow().replicas() + beside.replicas(wanted.replicas()))
                .orElse(wanted.replicas());
    }

    public OptionalLong servedVersion() {
        return served.isPresent() ? OptionalLong.of(served.get().version()) : OptionalLong.empty();
    }

    /** The replicas of all versions that take requests. */
    public List<ReplicaState> ready() {
        return replicas.stream().filter(ReplicaState::takesRequests).toList();
    }

    /** The ready replicas of the candidate; none without a split. */
    public List<ReplicaState> candidates() {
        return ready().stream().filter(this::isCandidate).toList();
    }

    /** The ready replicas that share all requests which no candidate takes. */
    public List<ReplicaState> serving() {
        return ready().stream().filter(replica -> !isCandidate(replica)).toList();
    }

    private boolean isCandidate(ReplicaState replica) {
        return split.isPresent() && replica.version() == wanted.version();
    }

    /** The share of requests that the candidate gets now. It is lower than that of the split while replicas are missing. */
    public int candidatePercent() {
        if (split.isEmpty()) return 0;
        int needed = split.get().replicas(wanted.replicas());
        return split.get().percent() * Math.min(candidates().size(), needed) / needed;
    }
}
