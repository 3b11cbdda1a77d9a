package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.rule.Step;
import io.mobula.serve.ReplicaMonitor.Finding;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.Fleet;
import io.mobula.serve.core.FleetEffect;
import io.mobula.serve.core.FleetEvent;
import io.mobula.serve.core.FleetEvent.End;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.Load;
import io.mobula.serve.core.ReplicaHealth;
import io.mobula.serve.core.ReplicaState;
import io.mobula.serve.core.Split;
import io.mobula.serve.core.TrafficWatch;
import io.mobula.serve.monitor.Decisions;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.Histories;
import io.mobula.serve.monitor.RequestCounts;
import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.serve.util.Errors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state of all deployments for the {@link Controller}. {@link Fleet} makes the decisions; this class carries them out by calls to starters and replicas, and reports the results back to {@code Fleet}.
 *
 * <p>Thread safety: all methods run on the thread of the controller's loop.
 */
final class DeploymentManager {
    private static final Logger LOG = LoggerFactory.getLogger(DeploymentManager.class);

    private final Mobula mobula;
    private final ScheduledExecutorService loop;
    private final LongPolls polls;
    private final RolloutRuns runs;
    private final Versions versions = new Versions();
    private final Decisions decisions = new Decisions(versions::ordinal);
    private final TrafficWatch traffic = new TrafficWatch();
    private final Map<String, ReplicaMonitor> replicas = new LinkedHashMap<>();
    /** The exception of a version's factory, by version. Removed when the deploy has ended. */
    private final Map<Long, Throwable> causes = new LinkedHashMap<>();

    /** The HTTP listeners by the names of their actors. */
    private final Map<String, Listener> listeners = new LinkedHashMap<>();

    private final Histories histories = new Histories();
    private final TableHold hold = new TableHold();
    private FleetState fleet = FleetState.EMPTY;

    private long table = 1;
    private @Nullable ActorHandle<Controller> self;

    DeploymentManager(Mobula mobula, ScheduledExecutorService loop) {
        this.mobula = mobula;
        this.loop = loop;
        this.polls = new LongPolls(loop);
        this.runs = new RolloutRuns(mobula, versions, (name, version) -> loop.execute(() -> rollBack(name, version)));
    }

    RolloutRuns runs() {
        return runs;
    }

    /**
     * Deploys a new version and returns its number. A program that lost the answer repeats the call with the same starter, and gets the number that this starter already has.
     */
    long deploy(Facts facts, VersionIdentity identity, ActorHandle<Starter> starter, String serve) {
        Optional<Long> known = versions.numberOf(starter);
        if (known.isPresent()) return known.get();
        versions.refuseConflicts(fleet, facts, serve);
        for (String other : versions.withPreviousRoute(fleet, facts)) take(new FleetEvent.PreviousDropped(other));
        long version = versions.add(facts, identity, starter, serve);
        Facts.Rules rules = facts.rules();
        var plan = new DeploymentState.Plan(version, facts.limits().replicas(), rules.scaling(), rules.errorLimit());
        versions.addTo(histories, version);
        LOG.info("Deploying {} of class {} as version {}", facts.name(), facts.type(), versions.ordinal(version));
        take(new FleetEvent.DeployAsked(facts.name(), plan, versions.deployNanos(version), rules.split()));
        polls.gone(facts.name()); // ends the wait for the removal of an earlier deployment of this name
        return version;
    }

    Optional<DeploymentState> state(String name) {
        return fleet.deployment(name);
    }

    /** Returns false, and has no effect, unless this version is a candidate. So the call may be repeated. */
    boolean promote(String name, long version, int percent) {
        Optional<DeploymentState> found = state(name)
                .filter(there -> there.wanted().version() == version
                        && there.split().filter(Split::started).isPresent());
        found.ifPresent(there ->
                decide(there, new FleetEvent.PromotionAsked(name, version, percent, versions.deployNanos(version))));
        return found.isPresent();
    }

    /** Has no effect unless this version is the wanted one, so the call may be repeated. */
    void rollBack(String name, long version) {
        state(name)
                .filter(there -> there.wanted().version() == version
                        && there.rollbackTarget().isPresent())
                .ifPresent(there -> decide(there, FleetEvent.RollbackAsked.byUser(name, version)));
    }

    Optional<String> hasRead(String replica, Map<String, String> files) {
        return fleet.replica(replica).flatMap(state -> versions.addFiles(state.version(), files));
    }

    void loaded(String name, Load load) {
        state(name).ifPresent(deployment -> {
            traffic.loaded(deployment, load, System.nanoTime());
            watchTraffic(deployment);
        });
    }

    private void watchTraffic(DeploymentState deployment) {
        traffic.decide(deployment, System.nanoTime()).ifPresent(event -> decide(deployment, event));
    }

    private void decide(DeploymentState before, FleetEvent event) {
        decisions.note(before, event);
        if (event instanceof FleetEvent.RollbackAsked rollback) {
            histories.rolledBack(rollback, versions.ordinal(rollback.version()));
            if (!before.updating()) before.previous().ifPresent(plan -> traffic.forget(plan.version()));
            take(rollback.within(
                    versions.deployNanos(before.rollbackTarget().orElseThrow().version())));
        } else {
            take(event);
        }
    }

    boolean remove(String name) {
        if (fleet.deployment(name).isEmpty()) return false;
        LOG.info("Removing deployment {}", name);
        take(new FleetEvent.RemoveAsked(name));
        return true;
    }

    CompletionStage<DeployProgress> settled(long version) {
        Optional<DeploymentState> wanting = fleet.deployments().values().stream()
                .filter(d -> d.wanted().version() == version && !d.removing())
                .findFirst();
        if (wanting.isPresent() && !wanting.get().pending())
            return CompletableFuture.completedStage(new DeployProgress.Serves(table));
        return polls.settled(version, wanting.isPresent());
    }

    /** Completes with true when the deployment is gone, or at once if no removal is in progress, because then the caller would wait forever. */
    CompletionStage<Boolean> gone(String name) {
        boolean ending =
                fleet.deployment(name).filter(DeploymentState::removing).isPresent();
        return polls.gone(name, !ending);
    }

    CompletionStage<Table> watch(long known) {
        return polls.table(known, hold.isOn() ? known : table, this::table);
    }

    Map<Long, String> modelVersions(String name) {
        return versions.modelVersions(name);
    }

    Optional<String> model(long version) {
        return versions.find(version).flatMap(known -> known.identity().modelReference());
    }

    boolean isEmpty() {
        return fleet.deployments().isEmpty();
    }

    ServeStatus status() {
        return new Statuses(versions, replicas).of(fleet);
    }

    Optional<DeploymentDetails> details(String name) {
        return fleet.deployment(name).map(deployment -> {
            Optional<Facts> facts = versions.servedFacts(deployment);
            return new DeploymentDetails(
                    facts.map(Facts::postPaths).orElse(List.of()),
                    facts.flatMap(Facts::tokenHash).isPresent(),
                    histories.of(name).traffic(),
                    histories.of(name).versions(),
                    decisions.details(deployment));
        });
    }

    Map<Long, VersionLabel> labels(String name) {
        return histories.of(name).labels();
    }

    Map<String, TokenFigures> tokenFigures() {
        return new Statuses(versions, replicas).tokenFigures(fleet);
    }

    void refused(String name, long requests) {
        histories.of(name).addRefused(requests);
    }

    void listens(Listener listener) {
        listeners.put(listener.actor(), listener);
    }

    List<Listener> listeners() {
        return List.copyOf(listeners.values());
    }

    void suspect(String replica) {
        monitor(replica).ifPresent(ReplicaMonitor::ask);
    }

    private Optional<ReplicaMonitor> monitor(String replica) {
        return Optional.ofNullable(replicas.get(replica));
    }

    void answerOpenCalls() {
        polls.answerAll();
    }

    void tick() {
        try {
            for (ReplicaMonitor monitor : List.copyOf(replicas.values())) monitor.tick(System.nanoTime());
            for (DeploymentState deployment : fleet.deployments().values()) {
                traffic.sampleMetrics(deployment, System.nanoTime());
                watchTraffic(deployment);
            }
            take(new FleetEvent.Ticked());
            histories.tick(fleet, id -> monitor(id).ifPresent(ReplicaMonitor::count), System.nanoTime());
        } catch (RuntimeException e) {
            // An exception thrown here would end the repeated ticks.
            LOG.error("A periodic check of the controller failed; the next one follows shortly", e);
        }
    }

    private void take(FleetEvent event) {
        Step<FleetState, FleetEffect> step = Fleet.next(fleet, event, versions::areEqual, System.nanoTime());
        boolean changed = !step.state().equals(fleet);
        if (changed) runs.changed(fleet, event, step);
        fleet = step.state();
        for (FleetEffect effect : step.effects()) perform(effect);
        if (hold.tryEnd(fleet, replicas, System.nanoTime())) polls.published(table());
        if (changed) persist();
    }

    /** Makes the runtime take a snapshot of the controller, which it does after each call to the actor. */
    private void persist() {
        if (self == null) self = mobula.find(Controller.class, Controller.NAME).orElse(null);
        if (self != null) self.send(Controller::changed);
    }

    private void perform(FleetEffect effect) {
        switch (effect) {
            case FleetEffect.StartReplica start -> start(start);
            case FleetEffect.DrainReplica(String replica) ->
                monitor(replica).ifPresent(monitor -> monitor.drain(() -> versions.streamLimit(fleet, replica)));
            case FleetEffect.KillReplica(String replica) -> kill(replica);
            case FleetEffect.Publish() -> {
                table++;
                if (!hold.isOn()) polls.published(table());
            }
            case FleetEffect.Settle settle -> settle(settle);
            case FleetEffect.RetireVersion retire -> {
                versions.retire(retire.version());
                causes.remove(retire.version());
                traffic.forget(retire.version());
            }
            case FleetEffect.Forget(String name) -> {
                histories.forget(name);
                decisions.forget(name);
                versions.forget(name);
                polls.gone(name);
            }
        }
    }

    private void start(FleetEffect.StartReplica start) {
        Versions.Version version = versions.find(start.version()).orElse(null);
        if (version == null) return;
        String id = start.replica();
        var _ = version.starter()
                .call(s -> s.start(id))
                .toCompletableFuture()
                .whenCompleteAsync(
                        (handle, error) -> {
                            if (error != null) ended(id, error);
                            else if (fleet.replica(id).isPresent()) made(id, handle);
                            else handle.kill(); // the replica was given up before it was created
                        },
                        loop);
    }

    private void made(String id, ActorHandle<Replica> handle) {
        watch(id, handle);
        persist(); // the replica may load for minutes: a restarted controller must know that it exists
    }

    private void kill(String id) {
        ReplicaMonitor monitor = replicas.remove(id);
        if (monitor != null) monitor.kill();
        else Thread.ofVirtual().name("mobula-serve-kill").start(() -> ReplicaMonitor.killByName(mobula, id));
    }

    private void watch(String id, ActorHandle<Replica> handle) {
        var monitor = new ReplicaMonitor(id, handle, () -> versions.timeoutNanos(fleet, id), loop, this::handle);
        replicas.put(id, monitor);
        monitor.ask();
    }

    /** Handles what a monitor has found out about its replica. */
    void handle(Finding finding) {
        switch (finding) {
            case Finding.Answered(String id, boolean processEnding) -> {
                take(new FleetEvent.ReplicaStarted(id));
                take(processEnding ? new FleetEvent.ProcessEnding(id) : new FleetEvent.ProcessStaying(id));
            }
            case Finding.Judged(String id, ReplicaHealth.Decision decision) -> judged(id, decision);
            case Finding.Worn(String id) ->
                fleet.replica(id)
                        .ifPresent(r -> take(new FleetEvent.ReplicaWorn(id, versions.deployNanos(r.version()))));
            case Finding.Awaited(String id) -> take(new FleetEvent.ReplicaAwaited(id));
            case Finding.Drained(String id) -> take(new FleetEvent.ReplicaDrained(id));
            case Finding.Ran(String id, long requests, long errors) ->
                fleet.replica(id).ifPresent(replica -> traffic.ran(replica.version(), requests, errors));
            case Finding.Measured(String id, double needed) ->
                fleet.replica(id).ifPresent(replica -> traffic.measured(replica, needed));
            case Finding.Counted(String id, RequestCounts before, RequestCounts now) ->
                fleet.holding(id)
                        .ifPresent(deployment -> histories.of(deployment.name()).add(before, now));
            case Finding.Lost(String id, Throwable error) -> {
                // A version that crashes its process reports no failed requests.
                if (hasReported(id)) fleet.replica(id).ifPresent(replica -> traffic.ran(replica.version(), 1, 1));
                ended(id, error);
            }
        }
    }

    private void judged(String id, ReplicaHealth.Decision decision) {
        // The first health check may load the model, so only the time of the deploy limits it.
        boolean starts = fleet.replica(id).map(ReplicaState::phase).equals(Optional.of(ReplicaState.Phase.STARTING));
        if (starts && decision.state() != ReplicaHealth.State.BROKEN) return;
        decisions.noteHealth(fleet, id, decision);
        switch (decision.state()) {
            case WORKING, STALLED, WORN -> perform(new FleetEffect.Publish());
            case HUNG, BROKEN -> handle(new Finding.Lost(id, new IllegalStateException(decision.reason())));
        }
        persist();
    }

    /** A replica that has never reported to this controller may have ended with the cluster, which is no fault. */
    private boolean hasReported(String id) {
        return monitor(id).flatMap(ReplicaMonitor::report).isPresent();
    }

    private void ended(String id, Throwable error) {
        Optional<ReplicaState> state = fleet.replica(id);
        boolean hasReported = hasReported(id);
        kill(id);
        if (state.isEmpty()) return;
        Throwable thrown = Errors.unwrapped(error);
        boolean factory = thrown instanceof MobulaException e && e.code() == ErrorCode.ACTOR_CREATION_FAILED;
        if (factory) causes.put(state.get().version(), thrown.getCause() == null ? thrown : thrown.getCause());
        decisions.logEnd(fleet, state.get(), thrown);
        if (hasReported) decisions.countEnd(fleet, state.get(), thrown);
        String detail = factory && thrown.getCause() != null ? thrown.getCause().toString() : thrown.toString();
        boolean noNode = thrown instanceof MobulaException e && e.code() == ErrorCode.PLACEMENT_INFEASIBLE;
        take(new FleetEvent.ReplicaEnded(id, factory ? End.FACTORY_FAILED : noNode ? End.NO_NODE : End.DIED, detail));
    }

    private void settle(FleetEffect.Settle settle) {
        DeployProgress outcome = DeployProgress.of(settle.settlement(), table, causes.remove(settle.version()));
        LOG.info("Deployment {} version {}: {}", settle.deployment(), settle.version(), settle.settlement());
        histories.settled(settle, versions.ordinal(settle.version()));
        polls.settled(settle.version(), outcome);
    }

    private Table table() {
        return new RoutingTables(versions, replicas).of(table, fleet);
    }

    ControllerSnapshot snapshot() {
        var live = new ArrayList<ControllerSnapshot.Live>();
        replicas.forEach((id, monitor) -> live.add(new ControllerSnapshot.Live(id, monitor.handle())));
        return new ControllerSnapshot(
                List.copyOf(fleet.deployments().values()),
                fleet.nextReplica(),
                versions.nextNumber(),
                table,
                versions.snapshot(),
                live,
                listeners(),
                decisions.snapshot(),
                versions.lastOrdinals());
    }

    void restore(ControllerSnapshot state) {
        versions.restore(state, histories);
        fleet = Fleet.restored(state.deployments(), state.nextReplica(), versions::deployNanos, System.nanoTime());
        decisions.restore(state.decisions());
        runs.restored(fleet);
        table = state.table();
        hold.begin(System.nanoTime());
        state.listeners().forEach(this::listens);

        for (ControllerSnapshot.Live live : state.replicas()) watch(live.id(), live.handle());
        for (DeploymentState deployment : fleet.deployments().values()) {
            for (ReplicaState replica : deployment.replicas()) {
                ReplicaMonitor monitor = replicas.get(replica.id());
                if (monitor == null)
                    ended(replica.id(), new IllegalStateException("it was lost when the controller's node failed"));
                else if (replica.phase() == ReplicaState.Phase.DRAINING)
                    monitor.drain(() -> versions.streamLimit(fleet, replica.id()));
            }
        }
        take(new FleetEvent.Ticked());
    }
}
