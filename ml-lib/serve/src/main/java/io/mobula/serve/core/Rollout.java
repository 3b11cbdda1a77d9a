package io.mobula.serve.core;

import io.mobula.serve.core.DeploymentState.Plan;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.core.FleetEffect.RetireVersion;
import io.mobula.serve.core.FleetEffect.Settle;
import io.mobula.serve.core.FleetEffect.Settlement;
import io.mobula.serve.core.ReplicaSet.Pool;
import io.mobula.serve.core.ReplicaState.Phase;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Calculates the next state of one deployment: it applies an event, and then starts and ends replicas to get closer to the wanted version. Used for a single call of {@link Fleet#next}. */
final class Rollout {
    /** A replica that has waited this long for a node is replaced without a pause. */
    private static final long MIN_WAIT_NANOS = 1_000_000_000L;

    private final String name;
    private final long nowNanos;
    private final List<FleetEffect> effects;
    private final ReplicaSet replicas;
    private final Set<Long> versionsBefore;
    private final BiPredicate<Long, Long> areEqual;

    // The components of DeploymentState.
    private Plan wanted;
    private Optional<Plan> served;
    private long deadlineNanos;
    private boolean removing;
    private Backoff backoff;
    private Optional<Split> split;
    private Optional<Plan> previous;
    private boolean watched;

    Rollout(
            DeploymentState before,
            BiPredicate<Long, Long> areEqual,
            long nextReplica,
            long nowNanos,
            List<FleetEffect> effects) {
        this.name = before.name();
        this.areEqual = areEqual;
        this.nowNanos = nowNanos;
        this.effects = effects;
        this.replicas = new ReplicaSet(name, before.replicas(), nextReplica, nowNanos, effects);
        this.wanted = before.wanted();
        this.served = before.served();
        this.deadlineNanos = before.deadlineNanos();
        this.removing = before.removing();
        this.backoff = before.backoff();
        this.split = before.split();
        this.previous = before.previous();
        this.watched = before.watched();
        this.versionsBefore = versions();
    }

    /** The state before the first deploy of a name, which equals that after a removal. */
    static DeploymentState beforeFirst(FleetEvent.DeployAsked deploy) {
        return new DeploymentState(
                deploy.deployment(),
                deploy.plan(),
                Optional.empty(),
                0,
                true,
                Backoff.NONE,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    long nextReplica() {
        return replicas.nextReplica();
    }

    private DeploymentState state() {
        return new DeploymentState(
                name, wanted, served, deadlineNanos, removing, backoff, replicas.all(), split, previous, watched);
    }

    void apply(FleetEvent event) {
        switch (event) {
            case FleetEvent.DeployAsked deploy -> deploy(deploy);
            case FleetEvent.PromotionAsked promotion -> promote(promotion);
            case FleetEvent.RollbackAsked rollback -> rollBack(rollback);
            case FleetEvent.ScaleAsked scale -> scale(scale.replicas());
            case FleetEvent.PreviousDropped _ -> previous = Optional.empty();
            case FleetEvent.RemoveAsked _ -> {
                fail(Reason.REMOVED, name + " was removed");
                removing = true;
            }
            case FleetEvent.ReplicaStarted(String replica) -> replicas.move(replica, Phase.STARTING, Phase.READY);
            case FleetEvent.ReplicaEnded ended ->
                replicas.find(ended.replica()).ifPresent(replica -> ended(replica, ended));
            case FleetEvent.ProcessEnding(String replica) -> replicas.move(replica, Phase.READY, Phase.LEAVING);
            case FleetEvent.ReplicaWorn(String replica, long patienceNanos) -> {
                replicas.move(replica, Phase.READY, Phase.LEAVING);
                // A worn replica is better than none, so it stays while its replacements fail.
                if (!backoff.hasRecentFailure(nowNanos)) replicas.makeRoom(replica, patienceNanos);
            }
            case FleetEvent.ProcessStaying(String replica) -> replicas.move(replica, Phase.LEAVING, Phase.READY);
            case FleetEvent.ReplicaAwaited(String replica) -> replicas.extendDrain(replica);
            case FleetEvent.ReplicaDrained(String replica) -> replicas.killIfDraining(replica);
            case FleetEvent.Ticked() -> replicas.killThoseThatDrainTooLong();
        }
    }

    private void deploy(FleetEvent.DeployAsked deploy) {
        fail(Reason.SUPERSEDED, "another deploy of " + name + " followed");
        if (removing) {
            served = Optional.empty();
            previous = Optional.empty();
        }
        removing = false;
        update(deploy.plan(), deploy.timeoutNanos());
        split = served.flatMap(_ -> deploy.split());
        watched = served.isPresent() && wanted.errorLimit().isPresent();
    }

    /** A version that scales begins with as many replicas as serve now, and with at least one, which shows that it can start. */
    private void update(Plan plan, long timeoutNanos) {
        wanted = plan.scaled(Math.max(1, servedReplicas()));
        deadlineNanos = nowNanos + timeoutNanos;
        backoff = Backoff.NONE;
    }

    private void promote(FleetEvent.PromotionAsked promotion) {
        if (wanted.version() != promotion.version()
                || split.filter(Split::started).isEmpty()) return;
        if (promotion.percent() < 100) {
            split = Optional.of(new Split(Split.Kind.CANARY, promotion.percent(), true));
        } else {
            split = Optional.empty();
            update(wanted, promotion.timeoutNanos());
        }
    }

    private void rollBack(FleetEvent.RollbackAsked rollback) {
        Optional<Plan> target = state().rollbackTarget();
        if (wanted.version() != rollback.version() || target.isEmpty()) return;
        if (state().updating()) {
            fallBack(Reason.ROLLED_BACK, rollback.reason());
        } else {
            update(target.get(), rollback.timeoutNanos());
            previous = Optional.empty();
            watched = false;
        }
    }

    private void scale(int to) {
        if (removing || (state().updating() && split.isEmpty())) return;
        served = served.map(plan -> plan.scaled(to));
        if (split.isEmpty()) wanted = served.orElseThrow();
        else if (split.get().started()) wanted = wanted.scaled(Math.max(1, to));
    }

    private void ended(ReplicaState replica, FleetEvent.ReplicaEnded ended) {
        replicas.remove(replica);
        if (removing || replica.is(Phase.DRAINING)) return;
        boolean hopeless = ended.end() == FleetEvent.End.FACTORY_FAILED && state().pending() && isWanted(replica);
        if (hopeless && replicas.count(wanted.version(), Phase.READY) == 0) {
            fallBack(Reason.FACTORY_FAILED, ended.detail());
        } else if (ended.end() == FleetEvent.End.NO_NODE && nowNanos - replica.sinceNanos() >= MIN_WAIT_NANOS) {
            // The cluster's autoscaler adds a node only for work that waits without a break.
            backoff = Backoff.NONE.failed(nowNanos);
        } else {
            backoff = backoff.failed(nowNanos);
        }
    }

    /** Gives up the wanted version. The version that served before becomes the wanted one again. */
    private void fallBack(Reason reason, String detail) {
        fail(reason, detail);
        if (served.isPresent()) wanted = served.get();
        else removing = true;
    }

    /** Ends what is in progress for the wanted version. A candidate's replicas end, or else they would get a full share of the requests. */
    private void fail(Reason reason, String detail) {
        if (state().pending()) settle(new Settlement.Failed(reason, detail));
        if (split.isPresent()) replicas.endAll(this::isWanted);
        split = Optional.empty();
        watched = false;
    }

    Optional<DeploymentState> reconciled() {
        if (nowNanos - deadlineNanos >= 0) passDeadline();
        if (removing) replicas.endAll(_ -> true);
        else if (split.isPresent()) runBeside(split.get());
        else replace();
        retire();
        return removing && replicas.all().isEmpty() ? Optional.empty() : Optional.of(state());
    }

    private void passDeadline() {
        if (state().pending()) {
            int needed = split.map(beside -> beside.replicas(wanted.replicas())).orElse(wanted.replicas());
            fallBack(
                    Reason.NOT_READY_IN_TIME,
                    replicas.count(wanted.version(), Phase.READY) + " of " + needed + " replicas were ready");
        } else if (split.isEmpty()) {
            watched = false;
        }
    }

    private void runBeside(Split beside) {
        int needed = beside.replicas(wanted.replicas());
        if (!beside.started() && readyWanted() >= needed) {
            split = Optional.of(new Split(beside.kind(), beside.percent(), true));
            settle(new Settlement.Serves());
        }
        converge(Pool.of(served.orElseThrow(), 0, replica -> !isWanted(replica)));
        converge(new Pool(wanted.version(), needed, 0, this::isWanted));
    }

    private void replace() {
        if (state().updating() && readyWanted() >= wanted.replicas()) {
            // An unchanged deploy keeps the way back.
            if (previous.isEmpty() || !areEqual.test(served.orElseThrow().version(), wanted.version()))
                previous = state().rollbackTarget();
            served = Optional.of(wanted);
            backoff = Backoff.NONE;
            deadlineNanos =
                    nowNanos + wanted.errorLimit().map(ErrorLimit::watchNanos).orElse(0L);
            settle(new Settlement.Serves());
        }
        converge(Pool.of(wanted, servedReplicas(), _ -> true));
    }

    private void converge(Pool pool) {
        if (backoff.allows(nowNanos)) replicas.startMissing(pool);
        replicas.endUnneeded(pool);
    }

    private int servedReplicas() {
        return served.map(Plan::replicas).orElse(0);
    }

    private int readyWanted() {
        return replicas.count(replica -> replica.takesRequests() && isWanted(replica));
    }

    private boolean isWanted(ReplicaState replica) {
        return replica.version() == wanted.version();
    }

    private void retire() {
        Set<Long> left = versions();
        for (long version : versionsBefore) {
            if (!left.contains(version)) effects.add(new RetireVersion(name, version));
        }
    }

    /** The versions that have replicas or may get some. */
    private Set<Long> versions() {
        var versions = new LinkedHashSet<Long>();
        if (!removing) {
            versions.add(wanted.version());
            served.ifPresent(plan -> versions.add(plan.version()));
            previous.ifPresent(plan -> versions.add(plan.version()));
        }
        for (ReplicaState replica : replicas.all()) versions.add(replica.version());
        return versions;
    }

    private void settle(Settlement settlement) {
        effects.add(new Settle(name, wanted.version(), settlement));
    }
}
