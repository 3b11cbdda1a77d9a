package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.Step;
import io.mobula.serve.core.DeploymentState.Plan;
import io.mobula.serve.core.FleetEffect.Settlement;
import io.mobula.serve.core.FleetEvent.End;
import io.mobula.serve.core.ReplicaState.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/** Carries out the orders of {@link Fleet} for the deployment "d" on sets of ids, in virtual time. */
final class FleetWorld {
    static final long TIMEOUT = 60_000_000_000L;

    FleetState state = FleetState.EMPTY;
    long now;
    long version;
    final Set<String> starting = new HashSet<>();
    final Set<String> ready = new HashSet<>();
    final Set<String> draining = new HashSet<>();
    final Map<Long, Settlement> settled = new HashMap<>();

    /** The versions whose deploy, promotion or rollback has no result yet. */
    final Set<Long> awaited = new HashSet<>();

    final Set<Long> retired = new HashSet<>();
    final List<FleetEffect> last = new ArrayList<>();

    void take(FleetEvent event) {
        expectResult(event);
        Step<FleetState, FleetEffect> step = Fleet.next(state, event, Long::equals, now);
        state = step.state();
        last.clear();
        last.addAll(step.effects());
        for (FleetEffect effect : step.effects()) {
            switch (effect) {
                case FleetEffect.StartReplica start -> {
                    assertTrue(starting.add(start.replica()), "started twice");
                    assertFalse(retired.contains(start.version()), "starts a retired version");
                }
                case FleetEffect.DrainReplica drain -> {
                    assertTrue(ready.remove(drain.replica()), "drains one that is not ready");
                    draining.add(drain.replica());
                }
                case FleetEffect.KillReplica kill -> {
                    starting.remove(kill.replica());
                    ready.remove(kill.replica());
                    draining.remove(kill.replica());
                }
                case FleetEffect.Settle settle -> {
                    assertTrue(awaited.remove(settle.version()), "SERVE-5: a result that nobody waits for");
                    settled.put(settle.version(), settle.settlement());
                }
                case FleetEffect.RetireVersion retire -> assertTrue(retired.add(retire.version()), "retired twice");
                case FleetEffect.Publish(), FleetEffect.Forget _ -> {}
            }
        }
    }

    private void expectResult(FleetEvent event) {
        switch (event) {
            case FleetEvent.DeployAsked deploy -> awaited.add(deploy.plan().version());
            case FleetEvent.PromotionAsked promotion
            when promotion.percent() == 100
                    && deployment().split().filter(Split::started).isPresent() -> awaited.add(promotion.version());
            case FleetEvent.RollbackAsked _
            when !deployment().updating() ->
                deployment().rollbackTarget().ifPresent(plan -> awaited.add(plan.version()));
            default -> {}
        }
    }

    DeploymentState deployment() {
        return state.deployment("d").orElseThrow();
    }

    long deploy(int replicas) {
        return deploy(number -> new Plan(number, replicas), Optional.empty());
    }

    long deploy(LongFunction<Plan> plan, Optional<Split> split) {
        take(new FleetEvent.DeployAsked("d", plan.apply(++version), TIMEOUT, split));
        return version;
    }

    void promote(int percent) {
        take(new FleetEvent.PromotionAsked("d", deployment().wanted().version(), percent, TIMEOUT));
    }

    void rollBack() {
        take(new FleetEvent.RollbackAsked("d", deployment().wanted().version(), "test"));
    }

    /** Replaces the state by the one that a restarted controller has. */
    void restart() {
        state = Fleet.restored(List.copyOf(state.deployments().values()), state.nextReplica(), _ -> TIMEOUT, now);
    }

    void drainAll() {
        for (String replica : List.copyOf(draining)) drained(replica);
    }

    void started(String replica) {
        if (starting.remove(replica)) ready.add(replica);
        take(new FleetEvent.ReplicaStarted(replica));
    }

    void ended(String replica, End end) {
        starting.remove(replica);
        ready.remove(replica);
        draining.remove(replica);
        take(new FleetEvent.ReplicaEnded(replica, end, "test"));
    }

    void drained(String replica) {
        take(new FleetEvent.ReplicaDrained(replica));
    }

    void startAll() {
        while (!starting.isEmpty()) started(starting.iterator().next());
    }

    List<ReplicaState> of(long wanted, Phase phase) {
        return state.deployment("d").orElseThrow().replicas().stream()
                .filter(r -> r.version() == wanted && r.is(phase))
                .toList();
    }
}
