package io.mobula.control;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.control.log.LogSettings.Start;
import io.mobula.control.log.LogStatus;
import io.mobula.core.control.Replica;
import io.mobula.core.control.ReplicaRules;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The actor that makes this node's replica of the control log a member of the cluster's replicas.
 *
 * <p>A cluster has one log for its whole life. An empty folder does not prove that the cluster is new, because the folder may have been emptied. So only the first configured control node may begin a
 * log, and only after all others have answered that they have none. A replica that has no log, or that hears no leader, offers itself to the leader until it is a member.
 */
final class ReplicaAgent extends AbstractBehavior<AgentCommand> {
    /** Interval of the checks. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /** Checks that may find the replica ended before the node gives up: 5 s. The leader may remove the replica properly in that time. */
    private static final int CHECKS_UNTIL_FAILED = 25;

    /** Checks in which a replica at a new address hears no leader before it is replaced: 5 s, longer than an election. */
    private static final int CHECKS_UNTIL_REPLACED = 25;

    private static final Logger LOG = LazyLogger.of(ReplicaAgent.class);

    private final Setup setup;

    /** Answers of the other control nodes, by address. */
    private final Map<String, ToAgent.KeeperState> answered = new HashMap<>();

    /** True until it is clear whether this replica begins a new log or joins an existing one. */
    private boolean undecided;

    private boolean failed;
    private int checksSinceEnded;
    private int checksUnreached;

    /**
     * The services and settings with which the agent of a replica starts.
     *
     * @param contact Pekko address of this node
     * @param cluster id of the cluster, if the node knows it
     * @param began failed if the replica cannot be opened; completed by the {@link NodeAgent} when the node has joined
     * @param failed called once with the reason, when the replica can no longer work
     */
    record Setup(
            MembershipSystem membership,
            LocalReplica replica,
            ControlAddresses contacts,
            String contact,
            Optional<UUID> cluster,
            String token,
            Runnable startLeader,
            CompletableFuture<?> began,
            Consumer<String> failed) {}

    static Behavior<AgentCommand> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new AgentCommand.Beat(), Duration.ZERO, CHECK_INTERVAL);
            return new ReplicaAgent(context, setup);
        }));
    }

    private ReplicaAgent(ActorContext<AgentCommand> context, Setup setup) {
        super(context);
        this.setup = setup;
        this.undecided = setup.replica().hasFolder()
                && start(setup.replica(), setup.contacts().configured(), setup.contact())
                        .isEmpty();
    }

    /** Decides whether this replica begins a new log or joins an existing one; empty if the other control nodes have to be asked first. */
    static Optional<Start> start(LocalReplica replica, List<String> keepers, String contact) {
        boolean named = keepers.isEmpty() || keepers.contains(contact);
        boolean alone = named && keepers.size() <= 1;
        if (replica.isFounder() || alone) return Optional.of(Start.FOUND);
        boolean waits = replica.isFormed() || !named || !keepers.getFirst().equals(contact);
        return waits ? Optional.of(Start.JOIN) : Optional.empty();
    }

    private void open(Start start) {
        undecided = false;
        open(setup.replica(), start, setup.began());
    }

    /** Opens the replica. If that fails, the start of the node fails too, unless the node has already joined with the help of another control node. */
    static void open(LocalReplica replica, Start start, CompletableFuture<?> began) {
        var _ = replica.open(start).whenComplete((_, failure) -> {
            if (failure == null || began.completeExceptionally(failure)) return;
            replica.forgetFolder(); // the leader will ask this node again to keep a replica
            cannotKeep(failure.getCause() == null ? failure : failure.getCause());
        });
    }

    private static void cannotKeep(Throwable why) {
        LOG.error("This node should keep a replica of the control log, but cannot: {}", why.getMessage());
    }

    @Override
    public Receive<AgentCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(AgentCommand.class, command -> {
                    on(command);
                    return this;
                })
                .build();
    }

    private void on(AgentCommand command) {
        switch (command) {
            case AgentCommand.Beat _ -> check();
            case ToAgent.KeeperState keeper -> receive(keeper);
            case ToAgent.KeepLog _ -> keep();
            case ToAgent.DropLog(String replica) -> drop(replica);
            default -> {} // messages for the NodeAgent
        }
    }

    private void check() {
        if (undecided) {
            for (String other : others())
                tell(other, new ToLeader.QueryKeeper(setup.cluster().orElseThrow(), setup.token()));
            return;
        }
        Optional<LogStatus> status = setup.replica().status();
        if (status.isEmpty() || failed) {
            checksSinceEnded = 0;
            return;
        }
        // Ratis ends a replica when the others say that it was removed. The leader then sends DropLog.
        if (!status.get().alive() && ++checksSinceEnded > CHECKS_UNTIL_FAILED) {
            failed = true;
            setup.failed().accept("its replica of the control log has stopped; the node's log file says why");
            return;
        }
        Replica self = setup.replica().self().orElseThrow();
        if (ReplicaRules.hasMoved(status.get().group(), self)) {
            checkMoved(status.get(), self);
            return;
        }
        boolean settled = status.get().alive()
                && status.get().leader().isPresent()
                && status.get().group().contains(self);
        if (settled || !setup.replica().hasFixedPorts()) return;
        var offer = new ToLeader.Offer(setup.cluster().orElseThrow(), setup.token(), self);
        for (String contact : setup.contacts().all()) tell(contact, offer);
    }

    /**
     * Replaces a replica that the others know at an earlier address, because Ratis cannot change the address of a member.
     * This is safe when the node has joined although the replica hears no leader: the others then have a majority without it.
     */
    private void checkMoved(LogStatus status, Replica self) {
        boolean unreached =
                setup.began().state() == Future.State.SUCCESS && status.leader().isEmpty();
        checksUnreached = unreached ? checksUnreached + 1 : 0;
        if (checksUnreached != CHECKS_UNTIL_REPLACED) return;
        LOG.warn(
                "The other control nodes know this node at an earlier address. It gets a new replica at {}.",
                self.address());
        ActorRef<AgentCommand> agent = getContext().getSelf();
        var _ = setup.replica().drop().whenComplete((_, failure) -> {
            if (failure == null) agent.tell(new ToAgent.KeepLog());
            else cannotKeep(failure);
        });
    }

    private List<String> others() {
        return setup.contacts().configured().stream()
                .filter(keeper -> !keeper.equals(setup.contact()))
                .toList();
    }

    private void tell(String contact, ToLeader message) {
        ActorRef<ToAgent> self = getContext().getSelf().narrow();
        setup.membership().leaderAt(contact).tell(new LeaderCommand.FromAgent(self, 0, message));
    }

    private void receive(ToAgent.KeeperState keeper) {
        if (!undecided) return;
        var configured = setup.contacts().configured();
        // The lists matter only to a new cluster. Later they differ for a while whenever a control node is replaced.
        if (!keeper.formed() && !new HashSet<>(keeper.keepers()).equals(new HashSet<>(configured))) {
            String message =
                    "The cluster cannot start: the control nodes have different lists in mobula.control.nodes: "
                            + configured
                            + " here, " + keeper.keepers() + " on " + keeper.contact()
                            + ". Configure the same list on every node.";
            undecided = false;
            setup.began().completeExceptionally(new StartException(ErrorCode.CONFIG_INVALID, message, null));
            return;
        }
        answered.put(keeper.contact(), keeper);
        if (keeper.formed()) {
            LOG.info(
                    "The cluster already has a control log, but this node's folder is empty. Waiting for a copy from the leader.");
            open(Start.JOIN);
        } else if (answered.keySet().containsAll(others())) {
            LOG.info("No control node has a control log yet. This node begins a new one.");
            open(Start.FOUND);
        }
    }

    /** Creates an empty replica on request of the leader. The leader repeats the request until the replica has offered itself. */
    private void keep() {
        if (setup.replica().hasFolder() || setup.cluster().isEmpty()) return;
        if (!setup.replica().hasFixedPorts()) {
            LOG.error("This node should keep a replica of the control log, but cannot: it has no fixed ports. Set"
                    + " mobula.control.pekko-port and mobula.control.raft-port, then restart the node.");
            return;
        }
        try {
            setup.replica().create(setup.cluster().get());
        } catch (StartException e) {
            cannotKeep(e);
            return;
        }
        setup.startLeader().run();
        open(Start.JOIN);
    }

    private void drop(String replica) {
        boolean own =
                setup.replica().self().map(self -> self.id().equals(replica)).orElse(false);
        if (own && setup.replica().log().isPresent()) {
            var _ = setup.replica().drop().exceptionally(failure -> {
                LOG.warn("Could not cleanly remove a replica of the control log that is no longer needed", failure);
                return null;
            });
        }
    }
}
