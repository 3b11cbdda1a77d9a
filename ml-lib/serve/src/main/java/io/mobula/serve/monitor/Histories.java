package io.mobula.serve.monitor;

import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetEffect;
import io.mobula.serve.core.FleetEvent;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.ReplicaState;
import io.mobula.serve.monitor.DeploymentDetails.End;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps a {@link DeploymentHistory} for each deployment, in memory. Runs in the controller's loop. */
public final class Histories {
    private final Map<String, DeploymentHistory> byName = new HashMap<>();
    private long countedNanos = System.nanoTime();

    public DeploymentHistory of(String deployment) {
        return byName.computeIfAbsent(deployment, _ -> new DeploymentHistory());
    }

    /** @param ordinal the number that users see of the version that is given up */
    public void rolledBack(FleetEvent.RollbackAsked rollback, long ordinal) {
        DeploymentHistory history = of(rollback.deployment());
        if (rollback.isByUser()) history.ended(ordinal, End.ROLLED_BACK_BY_USER, "");
        else history.ended(ordinal, End.ROLLED_BACK_ON_ERRORS, rollback.reason());
    }

    /** @param ordinal the number that users see of the version whose deploy has ended */
    public void settled(FleetEffect.Settle settle, long ordinal) {
        if (!(settle.settlement() instanceof FleetEffect.Settlement.Failed failed)) return;
        DeploymentHistory history = of(settle.deployment());
        switch (failed.reason()) {
            case FACTORY_FAILED, NOT_READY_IN_TIME -> history.ended(ordinal, End.FAILED, failed.detail());
            case SUPERSEDED, REMOVED -> history.ended(ordinal, End.WITHDRAWN, "");
            case ROLLED_BACK -> {} // rolledBack has noted it
        }
    }

    public void forget(String deployment) {
        byName.remove(deployment);
    }

    /** Asks all replicas for their counts, if an interval has ended. */
    public void tick(FleetState fleet, Consumer<String> askReplica, long nowNanos) {
        long sinceLastMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - countedNanos);
        if (sinceLastMillis < DeploymentHistory.INTERVAL_MILLIS) return;
        countedNanos = nowNanos;
        byName.keySet().retainAll(fleet.deployments().keySet());
        for (DeploymentState deployment : fleet.deployments().values()) {
            of(deployment.name()).nextInterval(System.currentTimeMillis(), sinceLastMillis);
            for (ReplicaState replica : deployment.replicas()) askReplica.accept(replica.id());
        }
    }
}
