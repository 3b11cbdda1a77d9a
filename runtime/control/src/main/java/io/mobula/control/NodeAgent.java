package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.control.client.EventFeed;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.FollowedJobs;
import io.mobula.core.control.NodeConfirmations;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.PublishedState;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.slf4j.Logger;

/** The actor that connects a node to the leader of the control log. It registers the node, sends heartbeats, confirmations and requests, and receives the log's events. */
final class NodeAgent extends AbstractBehavior<AgentCommand> {
    /** Interval of registration attempts. Shorter than that of heartbeats, because somebody waits for the node to start. */
    private static final Duration REGISTER_INTERVAL = Duration.ofMillis(200);

    /** Heartbeats without an answer after which the node asks all control nodes for the leader. */
    private static final int UNANSWERED_BEATS_MAX = 2;

    private static final Logger LOG = LazyLogger.of(NodeAgent.class);

    private final Setup setup;
    private final TimerScheduler<AgentCommand> timers;
    private final PendingRequests pending;
    private final LeaderSearch search;
    private final LeaderRelays relays;
    private final UUID registration = UUID.randomUUID();

    private final NodeConfirmations confirmations = new NodeConfirmations();
    private final FollowedJobs jobs = new FollowedJobs();

    private Phase phase = new Phase.Joining();
    private PublishedState known = PublishedState.NOTHING;

    /**
     * The services and settings with which a node's agent starts.
     *
     * @param replica the {@link ReplicaAgent}; empty on a node that can never keep a replica
     * @param nanos the clock, {@link System#nanoTime}
     * @param joined completed when the first view lists this node; failed if the cluster refuses the node
     * @param onDeclaredDead called once, on the feed's thread
     */
    record Setup(
            MembershipSystem membership,
            ControlAddresses contacts,
            Optional<ActorRef<AgentCommand>> replica,
            NodeDescription node,
            NodeRole role,
            Optional<UUID> cluster,
            String token,
            ControlSettings.Timing timing,
            LongSupplier nanos,
            EventFeed feed,
            CompletableFuture<ProcessId> joined,
            Consumer<String> onDeclaredDead) {}

    /** The node's progress in the cluster. */
    private sealed interface Phase {
        record Joining() implements Phase {}

        record Alive(ProcessId self, UUID cluster) implements Phase {}

        /** The node has asked to leave, so its death in the log is expected. */
        record Leaving(Alive before) implements Phase {}

        /** The node was refused or declared dead. */
        record Over(String reason) implements Phase {}
    }

    static Behavior<AgentCommand> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeAgent(context, timers, setup)));
    }

    private NodeAgent(ActorContext<AgentCommand> context, TimerScheduler<AgentCommand> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.pending = new PendingRequests(String.join(", ", setup.contacts().all()));
        this.search = new LeaderSearch(
                setup.contacts(),
                UNANSWERED_BEATS_MAX * setup.timing().heartbeat().toNanos(),
                setup.nanos().getAsLong());
        this.relays = new LeaderRelays(
                context, setup.membership(), setup.contacts(), setup.timing().heartbeat(), setup.nanos());
        ActorRef<ThisActorSystemQuarantinedEvent> quarantined = context.messageAdapter(
                ThisActorSystemQuarantinedEvent.class,
                event -> new AgentCommand.Quarantined(
                        event.remoteAddress().address().toString()));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(ThisActorSystemQuarantinedEvent.class, quarantined));
        timers.startTimerWithFixedDelay(new AgentCommand.Beat(), Duration.ZERO, REGISTER_INTERVAL);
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
            case AgentCommand.Beat _ -> beat();
            case AgentCommand.Confirm confirm -> confirmations.confirmed(confirm.process(), confirm.index());
            case AgentCommand.Release release -> confirmations.remove(release.process());
            case AgentCommand.Follow(ProcessId process) -> publish(jobs.follow(known, process), false);
            case AgentCommand.NeedAllDeaths _ -> jobs.needAllDeaths();
            case AgentCommand.Submit submit -> submit(submit.pending());
            case AgentCommand.Quarantined quarantined -> {
                boolean byControl = setup.contacts().all().stream()
                        .anyMatch(node -> quarantined.address().endsWith("@" + node));
                if (byControl) die("the control nodes refuse its messages");
            }
            case AgentCommand.Relayed relayed -> {
                relays.received(relayed);
                receive(relayed.message());
            }
            case ToAgent fromLeader -> {
                relays.received(fromLeader);
                receive(fromLeader);
            }
        }
        if (phase instanceof Phase.Alive && (confirmations.isDue() || jobs.isDue())) sendStatus();
    }

    private void receive(ToAgent message) {
        switch (message) {
            case ToAgent.Accepted accepted -> {
                follow(accepted.lead());
                if (phase instanceof Phase.Joining && accepted.request().equals(registration)) accept(accepted);
            }
            case ToAgent.Rejected rejected -> reject(rejected);
            case ToAgent.NotLeading(String contact, Optional<String> hint) -> {
                if (search.notLeading(contact, hint)) sendStatus();
            }
            case ToAgent.Leads(ToAgent.Lead lead) -> follow(lead);
            case ToAgent.DeclaredDead dead -> {
                search.leaderAnswered(setup.nanos().getAsLong());
                if (phase instanceof Phase.Alive alive && alive.self().equals(dead.process())) die(dead.detail());
                if (phase instanceof Phase.Leaving) pending.completeAll(new ToAgent.Answer.Done());
            }
            case ToAgent.Update update -> {
                follow(update.lead());
                learn(update);
            }
            case ToAgent.Answered answered -> {
                search.leaderAnswered(setup.nanos().getAsLong());
                pending.answered(answered.request()).ifPresent(one -> {
                    if (answered.answer() instanceof ToAgent.Answer.Started started) startConfirming(started, one);
                    one.answer().complete(answered.answer());
                    sendFresh();
                });
            }
            case ToAgent.KeeperState _, ToAgent.KeepLog _, ToAgent.DropLog _ ->
                setup.replica().ifPresent(replica -> replica.tell(message));
        }
    }

    /** Turns to a new leader. Sends it the node's status and all pending requests at once, because the old leader may have lost them. */
    private void follow(ToAgent.Lead lead) {
        if (!search.found(lead, setup.nanos().getAsLong())) return;
        if (phase instanceof Phase.Alive && !setup.membership().joined()) enterPekko(lead.contact());
        sendStatus();
        pending.all(setup.nanos().getAsLong()).forEach(this::send);
    }

    private void enterPekko(String leader) {
        if (!leader.equals(setup.membership().address())) setup.membership().join(List.of(leader));
    }

    private void accept(ToAgent.Accepted accepted) {
        phase = new Phase.Alive(accepted.self(), accepted.cluster());
        confirmations.add(accepted.self());
        enterPekko(accepted.lead().contact());
        timers.startTimerWithFixedDelay(new AgentCommand.Beat(), setup.timing().heartbeat());
        sendStatus();
    }

    /** Starts to send confirmations for a new driver whose home is this node, or for a new executor of this node. Without them, the leader would declare the driver dead, and no death could settle. */
    private void startConfirming(ToAgent.Answer.Started started, PendingRequests.Pending one) {
        boolean atHome = phase instanceof Phase.Alive alive
                && one.ask() instanceof ToLeader.Ask.StartJob start
                && start.job().home().equals(alive.self());
        boolean own = atHome || one.ask() instanceof ToLeader.Ask.StartExecutor;
        if (!own) return;
        confirmations.add(started.process());
        publish(jobs.expect(known, started.process()), false);
    }

    private void reject(ToAgent.Rejected rejected) {
        String message = "Node " + setup.node().name() + " was refused by the control log's leader at "
                + search.description() + ": " + rejected.reason()
                + (rejected.code() == ErrorCode.VERSION_MISMATCH
                        ? "."
                        : ". Configure the cluster's token and id on this node.");
        var refusal = new ConnectionException(rejected.code(), message, null);
        switch (phase) {
            case Phase.Joining _ -> {
                phase = new Phase.Over(message);
                setup.joined().completeExceptionally(refusal);
                pending.failAll(refusal);
            }
            case Phase.Alive _ -> die(rejected.reason());
            case Phase.Leaving _, Phase.Over _ -> {}
        }
    }

    private void learn(ToAgent.Update update) {
        setup.feed().setHasAllJobs(update.allJobs());
        publish(jobs.learn(known, update.changes()), update.prompt());
    }

    @SuppressWarnings("ReferenceEquality") // every change makes a new object
    private void publish(PublishedState newer, boolean prompt) {
        if (newer.progress().equals(known.progress())
                && newer.following() == known.following()
                && newer.deaths() == known.deaths()) return;
        PublishedState older = known;
        known = newer;
        confirmations.learned(newer, prompt);
        setup.feed().publish(newer);
        if (phase instanceof Phase.Alive alive)
            newer.deathOf(alive.self(), older).ifPresent(this::die);
        if (phase instanceof Phase.Alive alive && hasJustJoined(alive.self()))
            setup.joined().complete(alive.self());
    }

    private boolean hasJustJoined(ProcessId self) {
        return !setup.joined().isDone()
                && known.view().nodes().stream().anyMatch(node -> node.process().equals(self));
    }

    private void submit(PendingRequests.Pending one) {
        if (phase instanceof Phase.Over over) {
            one.answer().completeExceptionally(closed(over.reason()));
        } else if (pending.add(one)) {
            sendFresh();
            if (one.ask() instanceof ToLeader.Ask.Leave && phase instanceof Phase.Alive alive) {
                phase = new Phase.Leaving(alive);
            }
        }
    }

    private void beat() {
        long now = setup.nanos().getAsLong();
        search.beforeHeartbeat(now);
        relays.beforeHeartbeat(setup.feed()::cutOff);
        pending.expire(now);
        endUnknownExecutors(now);
        pending.unanswered(setup.timing().heartbeat().toNanos(), now).forEach(this::send);
        sendFresh();
        sendStatus();
    }

    /**
     * Ends executors that the log lists for this node but that the node does not know: they were logged after the node had given up the request. Nobody would confirm deaths for them, so no death
     * could settle.
     */
    private void endUnknownExecutors(long now) {
        if (!(phase instanceof Phase.Alive alive) || pending.startsExecutors()) return;
        ActorRef<AgentCommand> self = getContext().getSelf();
        for (ClusterView.Executor one : known.view().executors()) {
            ProcessId executor = one.process();
            if (!executor.node().equals(alive.self()) || !confirmations.add(executor)) continue;
            var end = new ToLeader.Ask.EndExecutor(new ControlEntry.ExecutorDown(
                    executor, Cause.CRASHED, "its node did not start it", List.of(), Optional.empty()));
            var answer = new CompletableFuture<ToAgent.Answer>();
            // If the view still lists the executor then, the next heartbeat tries again.
            var _ = answer.whenComplete((_, _) -> self.tell(new AgentCommand.Release(executor)));
            long limit = setup.timing().requestLimit().toNanos();
            submit(new PendingRequests.Pending(UUID.randomUUID(), end, answer, now, limit));
        }
    }

    /** Sends the registration, or the heartbeat once the node is registered. */
    private void sendStatus() {
        switch (phase) {
            case Phase.Joining _ ->
                tell(new ToLeader.Register(
                        registration,
                        setup.cluster(),
                        setup.token(),
                        setup.node(),
                        setup.role(),
                        setup.membership().member(),
                        ControlPlane.RELEASE));
            case Phase.Alive alive ->
                tell(new ToLeader.Heartbeat(
                        alive.self(),
                        alive.cluster(),
                        pekkoMembership(),
                        known.progress(),
                        jobs.report(known),
                        confirmations.report()));
            case Phase.Leaving _, Phase.Over _ -> {}
        }
    }

    /** Sends the requests that were not sent yet. Does nothing until the node is registered. */
    private void sendFresh() {
        if (phase instanceof Phase.Alive || phase instanceof Phase.Leaving)
            pending.fresh(setup.nanos().getAsLong()).forEach(this::send);
    }

    private void send(PendingRequests.Pending one) {
        switch (phase) {
            case Phase.Alive alive ->
                tell(new ToLeader.Request(one.request(), alive.cluster(), alive.self(), one.ask()));
            case Phase.Leaving leaving ->
                tell(new ToLeader.Request(
                        one.request(),
                        leaving.before().cluster(),
                        leaving.before().self(),
                        one.ask()));
            case Phase.Joining _, Phase.Over _ -> {}
        }
    }

    private void tell(ToLeader message) {
        var from = new LeaderCommand.FromAgent(getContext().getSelf().narrow(), search.term(), message);
        for (String contact : search.targets()) {
            setup.membership().leaderAt(contact).tell(from);
            relays.copy(contact, search.term(), message);
        }
    }

    private ToLeader.PekkoMembership pekkoMembership() {
        return setup.membership().joined() ? ToLeader.PekkoMembership.JOINED : ToLeader.PekkoMembership.NOT_JOINED;
    }

    private void die(String detail) {
        if (!(phase instanceof Phase.Alive alive)) return;
        LOG.warn("{} has been declared dead: {}", alive.self(), detail);
        phase = new Phase.Over(alive.self() + " has been declared dead: " + detail);
        pending.failAll(closed(alive.self() + " has been declared dead: " + detail));
        setup.joined().completeExceptionally(closed(detail));
        setup.feed().run(() -> setup.onDeclaredDead().accept(detail));
    }

    private SessionException closed(String reason) {
        String message = "Node " + setup.node().name() + " is not in the cluster any more: " + reason
                + ". Restart the node; it joins as its next incarnation.";
        return new SessionException(ErrorCode.SESSION_CLOSED, message, null);
    }
}
