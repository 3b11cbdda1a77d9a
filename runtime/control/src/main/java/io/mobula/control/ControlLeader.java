package io.mobula.control;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.log.ControlLog;
import io.mobula.control.log.LogStatus;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.ControlState.ProcessStatus;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.control.LeaderDecisions;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.Release;
import io.mobula.core.control.Replica;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The actor that acts for the leader of the control log. Each control node has one; it is idle unless the node's replica leads. It logs the requests of the agents and the decisions of
 * {@link LeaderDecisions}, and sends the results to the agents.
 */
final class ControlLeader extends AbstractBehavior<LeaderCommand> {
    private static final Logger LOG = LazyLogger.of(ControlLeader.class);

    private final Setup setup;
    private final AccessCheck access;
    private final OperationHandler operators;
    private final RequestHandler requests;
    private Optional<Leadership> current = Optional.empty();

    /** @param log this node's replica of the log; empty while it is not open */
    record Setup(
            MembershipSystem membership,
            Supplier<Optional<ControlLog>> log,
            ControlAddresses contacts,
            UUID cluster,
            String token,
            SilenceLimits limits,
            Duration infeasibleGrace,
            Supplier<Map<ProjectName, Project>> projects) {}

    static Behavior<LeaderCommand> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(
                    new LeaderCommand.Tick(), Duration.ofNanos(setup.limits().tickNanos()));
            return new ControlLeader(context, setup);
        }));
    }

    private ControlLeader(ActorContext<LeaderCommand> context, Setup setup) {
        super(context);
        this.setup = setup;
        this.access = new AccessCheck(setup.cluster(), setup.token());
        this.operators = new OperationHandler(context.getSelf(), this::isCurrent, this::keepReplicas);
        this.requests = new RequestHandler(setup.membership(), operators, this::logDirectoryRequests);
    }

    @Override
    public Receive<LeaderCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(LeaderCommand.class, command -> {
                    on(command);
                    return this;
                })
                .build();
    }

    private void on(LeaderCommand command) {
        switch (command) {
            case LeaderCommand.Leading leading ->
                setup.log().get().ifPresent(log -> lead(log, leading.state(), leading.term()));
            case LeaderCommand.Following _ -> current = Optional.empty();
            case LeaderCommand.Applied applied -> current.ifPresent(leadership -> apply(leadership, applied.state()));
            case LeaderCommand.Tick _ -> current.ifPresent(this::tick);
            case LeaderCommand.Later(Runnable work) -> work.run();
            case LeaderCommand.FromAgent from -> {
                if (from.message() instanceof ToLeader.QueryKeeper query) {
                    answerKeeper(query, from.agent());
                } else if (current.isPresent() && from.term() <= current.get().term) {
                    receive(current.get(), from);
                } else if (!(from.message() instanceof ToLeader.Offer)) {
                    from.agent().tell(notLeading());
                }
            }
        }
    }

    private ToAgent.NotLeading notLeading() {
        Optional<String> leader = status().flatMap(LogStatus::leader).map(Replica::contact);
        return new ToAgent.NotLeading(own(), leader.filter(contact -> !contact.equals(own())));
    }

    private Optional<LogStatus> status() {
        return setup.log().get().map(ControlLog::status);
    }

    /** Pekko address of this node, as {@code host:port}. */
    private String own() {
        return setup.membership().address();
    }

    private void answerKeeper(ToLeader.QueryKeeper query, ActorRef<ToAgent> agent) {
        if (!access.isOurs(query.cluster(), query.token())) return;
        status().ifPresent(status -> agent.tell(new ToAgent.KeeperState(
                own(), !status.group().isEmpty(), setup.contacts().configured())));
    }

    /** The configured control nodes of a new cluster whose log is still empty; otherwise an empty list. Nothing is logged until all of them have a replica in the group. */
    private List<String> founding(Leadership leadership) {
        List<String> keepers = setup.contacts().configured();
        return leadership.state.cluster().isEmpty() && keepers.size() > 1 ? keepers : List.of();
    }

    private void lead(ControlLog log, ControlState state, long term) {
        LOG.info(
                "This node leads the control log in term {}: {} nodes, {} jobs, {} deaths.",
                term,
                state.members().size(),
                state.jobs().size(),
                state.lastDeath());
        var leadership = new Leadership(
                log,
                term,
                state,
                setup.membership(),
                setup.limits(),
                new DirectoryLeader(setup.infeasibleGrace().toNanos(), setup.projects()),
                System.nanoTime());
        current = Optional.of(leadership);
        begin(leadership);
        var news = new ToAgent.Leads(leadership.lead);
        for (ControlState.Member member : state.members().values())
            setup.membership()
                    .agentAt(MembershipSystem.addressOf(member.member()))
                    .tell(news);
    }

    private void begin(Leadership leadership) {
        if (leadership.state.cluster().isPresent()) return;
        List<String> keepers = founding(leadership);
        if (keepers.isEmpty() || leadership.replicas.isFounded(keepers))
            decide(leadership, List.of(new ControlEntry.ClusterCreated(setup.cluster())));
    }

    private boolean isCurrent(Leadership then) {
        return current.isPresent() && current.get() == then;
    }

    private void apply(Leadership leadership, ControlState state) {
        for (ControlEvent.Died died : state.published().deaths().after(leadership.state.lastDeath())) {
            if (died.cause() == ControlEvent.Cause.LEFT) LOG.info("{} has left: {}", died.process(), died.detail());
            else LOG.info("{} has been declared dead ({}): {}", died.process(), died.cause(), died.detail());
            ActorRef<ToAgent> agent = leadership.agents.remove(died.process());
            if (agent != null) agent.tell(new ToAgent.DeclaredDead(died.process(), died.detail()));
        }
        leadership.state = state;
        leadership.decisions.applied(state, System.nanoTime());
        leadership.values.applied(state);
        send(leadership, leadership.updates.applied(state, System.nanoTime()));
        leadership.pekkoJoin.joinIfNeeded(setup.membership(), state);
        settle(leadership);
        logDirectoryRequests(leadership);
    }

    private void tick(Leadership leadership) {
        leadership.updateLead();
        leadership.decisions.suspected(setup.membership().unreachable());
        decide(leadership, leadership.decisions.tick(System.nanoTime()));
        leadership
                .offers
                .due(leadership.state, System.nanoTime())
                .ifPresent(offered -> decide(leadership, List.of(offered)));
        probeSilentNodes(leadership);
        followInPekko(leadership);
        keepReplicas(leadership);
        logDirectoryRequests(leadership); // last, so that requests of users never delay the work above
    }

    private void probeSilentNodes(Leadership leadership) {
        ActorRef<LeaderCommand> self = getContext().getSelf();
        Duration timeout = Duration.ofNanos(setup.limits().probeTimeoutNanos());
        for (ControlState.Member silent : leadership.decisions.beginProbes(System.nanoTime()))
            new NodeProbe(silent, leadership.ownNode(), timeout)
                    .start(finding -> self.tell(new LeaderCommand.Later(
                            () -> leadership.decisions.probed(silent.node().process(), finding, System.nanoTime()))));
    }

    private void keepReplicas(Leadership leadership) {
        begin(leadership);
        leadership.replicas.expire(System.nanoTime());
        leadership.replicas.answerIfDone(leadership.state);
        for (String contact : leadership.replicas.nodesWithoutOffer())
            setup.membership().agentAt(contact).tell(new ToAgent.KeepLog());
        if (leadership.replicas.removesLeader()) {
            leadership.replicas.successor().ifPresent(successor -> operators.transfer(leadership, successor, _ -> {}));
            return;
        }
        ActorRef<LeaderCommand> self = getContext().getSelf();
        leadership
                .replicas
                .next(founding(leadership))
                .ifPresent(change -> change.whenComplete((_, failure) -> {
                    if (failure != null)
                        LOG.warn(
                                "Could not change the replicas of the control log: {}. Trying again.",
                                failure.toString());
                    self.tell(new LeaderCommand.Later(() -> {
                        leadership.replicas.changed();
                        if (isCurrent(leadership)) leadership.replicas.answerIfDone(leadership.state);
                    }));
                }));
    }

    /** Removes dead members from the Pekko cluster. Called only by the tick: the confirmation logs an entry, and a call for each applied entry would never end, because Pekko removes members later. */
    private void followInPekko(Leadership leadership) {
        leadership.pekkoJoin.joinIfNeeded(setup.membership(), leadership.state);
        // A leader that was replaced without noticing would remove members that joined since.
        if (setup.membership().hasDeadMembers(livingMembers(leadership.state)))
            operators.confirmed(leadership, () -> setup.membership().downAllBut(livingMembers(leadership.state)));
    }

    private static Set<String> livingMembers(ControlState state) {
        var living = new TreeSet<String>();
        for (ControlState.Member member : state.members().values()) living.add(member.member());
        return living;
    }

    private void settle(Leadership leadership) {
        if (!leadership.deciding)
            leadership.decisions.settle().ifPresent(settled -> decide(leadership, List.of(settled)));
    }

    private void decide(Leadership leadership, List<ControlEntry> entries) {
        if (leadership.deciding || entries.isEmpty()) return;
        leadership.deciding = true;
        var all = entries.stream()
                .map(entry -> leadership.log.submit(entry).toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        ActorRef<LeaderCommand> self = getContext().getSelf();
        var _ = CompletableFuture.allOf(all).whenComplete((_, failure) -> {
            if (failure != null)
                LOG.warn(
                        "Could not write {} to the control log: {}. The leader decides again.",
                        entries,
                        failure.toString());
            self.tell(new LeaderCommand.Later(() -> {
                leadership.deciding = false;
                if (isCurrent(leadership)) settle(leadership);
            }));
        });
    }

    /** Logs the next entry of the directory, with all waiting requests and all decisions that are possible now. */
    private void logDirectoryRequests(Leadership leadership) {
        if (leadership.state.cluster().isEmpty()) return;
        leadership.directoryRequests.next(leadership.state, System.nanoTime()).ifPresent(batch -> {
            ActorRef<LeaderCommand> self = getContext().getSelf();
            var _ = leadership.log.submit(batch.entry()).whenComplete((answer, failure) -> {
                if (failure == null) batch.answer(answer.replies());
                else
                    LOG.warn(
                            "Could not write a directory entry to the control log: {}. The nodes repeat their requests.",
                            failure.toString());
                self.tell(new LeaderCommand.Later(() -> {
                    leadership.directoryRequests.logged();
                    if (isCurrent(leadership)) logDirectoryRequests(leadership);
                }));
            });
        });
    }

    private void receive(Leadership leadership, LeaderCommand.FromAgent from) {
        switch (from.message()) {
            case ToLeader.Register register -> register(leadership, register, from.agent());
            case ToLeader.Offer offer -> offered(leadership, offer, from.agent());
            case ToLeader.QueryKeeper _ -> {} // answered before, by every control node
            case ToLeader.Heartbeat beat -> {
                if (admitted(leadership, beat.cluster(), beat.process(), from.agent()))
                    heartbeat(leadership, beat, from.agent());
            }
            case ToLeader.Request request -> {
                if (admitted(leadership, request.cluster(), request.process(), from.agent())) {
                    requests.handle(leadership, request, from.agent());
                }
            }
        }
    }

    private void offered(Leadership leadership, ToLeader.Offer offer, ActorRef<ToAgent> agent) {
        if (!access.isOurs(offer.cluster(), offer.token())) {
            LOG.warn(
                    "Refused a replica of the control log: {} has another cluster id or token than this cluster.",
                    offer);
            return;
        }
        if (leadership.replicas.offered(offer.replica(), founding(leadership)) == ReplicaManager.Verdict.WAIT) return;
        operators.confirmed(leadership, () -> {
            if (leadership.replicas.offered(offer.replica(), founding(leadership)) == ReplicaManager.Verdict.NOT_WANTED)
                agent.tell(new ToAgent.DropLog(offer.replica().id()));
        });
    }

    private void register(Leadership leadership, ToLeader.Register register, ActorRef<ToAgent> agent) {
        Optional<ToAgent.Rejected> refusal = access.refusal(register);
        if (refusal.isPresent()) {
            LOG.warn(
                    "Refused {}: {}. Configure this cluster's token and id on that node, or the address of its own control node.",
                    register,
                    refusal.get().reason());
            agent.tell(refusal.get());
            return;
        }
        if (refusesRelease(register.node().name(), register.release(), agent)) return;
        if (!founding(leadership).isEmpty()) {
            agent.tell(new ToAgent.NotLeading(own(), Optional.empty()));
            return;
        }
        ToAgent.Lead lead = leadership.lead;
        Optional<ProcessId> born = leadership.state.requests().answer(register.request());
        if (born.isPresent()) {
            operators.confirmed(
                    leadership,
                    () -> agent.tell(new ToAgent.Accepted(register.request(), setup.cluster(), born.get(), lead)));
            return;
        }
        if (!leadership.registering.add(register.request())) return;
        ActorRef<LeaderCommand> self = getContext().getSelf();
        var entry = new ControlEntry.NodeJoined(
                register.request(), register.node(), register.role(), register.member(), register.release());
        var _ = leadership.log.submit(entry).whenComplete((answer, failure) -> {
            if (failure == null)
                answer.process()
                        .ifPresent(process ->
                                agent.tell(new ToAgent.Accepted(register.request(), setup.cluster(), process, lead)));
            self.tell(new LeaderCommand.Later(() -> leadership.registering.remove(register.request())));
        });
    }

    /** Tells a node with another protocol version that it is refused (CTL-21). Returns whether it is. */
    private static boolean refusesRelease(String node, Release release, ActorRef<ToAgent> agent) {
        if (release.protocol() == ControlPlane.RELEASE.protocol()) return false;
        String reason = "it runs %s, but the leader runs %s. Give all nodes the same release"
                .formatted(release.describe(), ControlPlane.RELEASE.describe());
        LOG.warn("Refused node {}: {}.", node, reason);
        agent.tell(new ToAgent.Rejected(ErrorCode.VERSION_MISMATCH, reason));
        return true;
    }

    /** True if the sender is a living process of this cluster. A dead or unknown sender is told so, and its message must be ignored. */
    private boolean admitted(Leadership leadership, UUID cluster, ProcessId process, ActorRef<ToAgent> agent) {
        ProcessStatus status =
                cluster.equals(setup.cluster()) ? leadership.state.status(process) : ProcessStatus.UNKNOWN;
        switch (status) {
            case ALIVE -> {
                // The node may have run on while the control nodes were upgraded.
                ControlState.Member member = leadership.state.members().get(process);
                if (member != null && refusesRelease(member.node().name(), member.release(), agent)) return false;
            }
            case DEAD -> agent.tell(new ToAgent.DeclaredDead(process, "the control log lists it as dead"));
            case UNKNOWN ->
                operators.confirmed(leadership, () -> {
                    if (cluster.equals(setup.cluster()) && leadership.state.status(process) != ProcessStatus.UNKNOWN)
                        return;
                    String reason =
                            "cluster " + setup.cluster() + " has no process " + process + " of cluster " + cluster;
                    agent.tell(new ToAgent.Rejected(ErrorCode.CLUSTER_MISMATCH, reason));
                });
        }
        return status == ProcessStatus.ALIVE;
    }

    private void heartbeat(Leadership leadership, ToLeader.Heartbeat beat, ActorRef<ToAgent> agent) {
        leadership.decisions.heartbeat(beat.process(), beat.confirmations(), System.nanoTime());
        leadership.agents.put(beat.process(), agent);
        send(
                leadership,
                leadership.updates.heartbeat(
                        beat.process(),
                        beat.progress(),
                        beat.follows(),
                        beat.confirmations().keySet()));
        if (beat.pekko() == ToLeader.PekkoMembership.NOT_JOINED) {
            leadership.pekkoJoin.notInPekko(
                    leadership.state.members().get(beat.process()).member());
        }

        settle(leadership);
    }

    private static void send(Leadership leadership, List<NodeUpdates.Delivery> deliveries) {
        for (NodeUpdates.Delivery one : deliveries) {
            ActorRef<ToAgent> agent = leadership.agents.get(one.node());
            if (agent != null) agent.tell(leadership.update(one));
        }
    }
}
