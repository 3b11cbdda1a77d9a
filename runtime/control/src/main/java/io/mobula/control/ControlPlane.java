package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.EventFeed;
import io.mobula.control.log.ControlLog;
import io.mobula.control.log.LogSettings;
import io.mobula.control.log.ProtocolMark;
import io.mobula.control.log.StorageFolder;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Release;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.id.ProcessId;
import io.mobula.journal.JournalLog;
import io.mobula.release.ThisRelease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts the control plane of a node: its replica of the control log, if it keeps one, and its Pekko membership. Closes both again if the node cannot join the cluster. */
public final class ControlPlane {
    static final Release RELEASE = new Release(ThisRelease.name(), ThisRelease.protocol());

    private static final Duration TLS_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final EventFeed feed = new EventFeed();
    private final LeaderInbox inbox = new LeaderInbox();
    private final CompletableFuture<ProcessId> joined = new CompletableFuture<>();
    /** Completed when this node gets its first replica. */
    private final CompletableFuture<Void> keepsLog = new CompletableFuture<>();

    private Optional<LocalReplica> replica = Optional.empty();
    private Optional<MembershipSystem> membership = Optional.empty();

    /** How long a starting node waits for a leader. */
    public enum Wait {
        /** For the request limit. */
        LIMITED,
        UNLIMITED
    }

    private final Wait wait;
    private volatile Map<ProjectName, Project> projects = Map.of();

    private ControlPlane(Wait wait) {
        this.wait = wait;
    }

    /**
     * Starts the control plane and waits until the log has given this node its identity.
     *
     * <p>Failure: {@link MobulaException} with {@code DATA_DIR_IN_USE}, {@code CONFIG_INVALID}, {@code CONTROL_LOG_DAMAGED}, {@code PORT_IN_USE}, {@code TOKEN_REFUSED}, {@code CLUSTER_MISMATCH}, {@code VERSION_MISMATCH}, or
     * {@code CONNECTION_TIMED_OUT} when no leader has answered within the request limit.
     *
     * @param onDeclaredDead called once, when the log declares this node dead or this node's replica has failed. The node must then drop its state, close the client and start again. Runs on a thread
     *     of this control plane; close the client from another thread
     */
    public static ControlClient start(ControlSettings settings, NodeDescription self, Consumer<String> onDeclaredDead) {
        return start(settings, self, onDeclaredDead, Wait.LIMITED);
    }

    /** As {@link #start(ControlSettings, NodeDescription, Consumer)}, with a choice of how long to wait. */
    public static ControlClient start(
            ControlSettings settings, NodeDescription self, Consumer<String> onDeclaredDead, Wait wait) {
        var plane = new ControlPlane(wait);
        var isDead = new AtomicBoolean();
        try {
            return plane.join(settings, self, why -> {
                if (!isDead.getAndSet(true)) onDeclaredDead.accept(why);
            });
        } catch (RuntimeException e) {
            plane.end();
            throw e;
        }
    }

    private ClusterControl join(ControlSettings settings, NodeDescription node, Consumer<String> onDeclaredDead) {
        var contacts = new ControlAddresses(settings.controlNodes());
        replica = settings.log().map(place -> new LocalReplica(place, inbox, onDeclaredDead));
        boolean keeps = settings.log()
                .map(place -> StorageFolder.exists(place.folder()))
                .orElse(false);
        Optional<UUID> cluster = keeps ? Optional.of(openReplica(settings, contacts)) : settings.cluster();

        var system = MembershipSystem.start(
                settings.host(),
                settings.port(),
                settings.tls(),
                settings.timing().gossip());
        membership = Optional.of(system);
        if (settings.controlNodes().isEmpty()) contacts.learn(List.of(system.address()));
        Runnable startLeader = () -> startLeader(settings, system, contacts, cluster.orElseThrow());
        if (keeps) startLeader.run();

        Optional<ActorRef<AgentCommand>> ownReplica = replica.map(own -> system.system()
                .systemActorOf(
                        settings.losses()
                                .ofAgent(resumedAfterFailure(ReplicaAgent.create(new ReplicaAgent.Setup(
                                        system,
                                        own,
                                        contacts,
                                        settings.log().orElseThrow().contact(),
                                        cluster,
                                        settings.token(),
                                        startLeader,
                                        joined,
                                        onDeclaredDead)))),
                        MembershipSystem.REPLICA,
                        Props.empty()));
        system.system()
                .systemActorOf(resumedAfterFailure(ControlRelay.create(system)), MembershipSystem.RELAY, Props.empty());
        ActorRef<AgentCommand> agent = system.system()
                .systemActorOf(
                        settings.losses()
                                .ofAgent(resumedAfterFailure(NodeAgent.create(new NodeAgent.Setup(
                                        system,
                                        contacts,
                                        ownReplica,
                                        node,
                                        keeps ? NodeRole.CONTROL : NodeRole.WORKER,
                                        cluster,
                                        settings.token(),
                                        settings.timing(),
                                        System::nanoTime,
                                        feed,
                                        joined,
                                        onDeclaredDead)))),
                        MembershipSystem.AGENT,
                        Props.empty());
        ProcessId self = awaitJoined(contacts.all(), settings);
        return new ClusterControl(
                self, system, agent, feed, contacts, settings.timing().requestLimit(), this);
    }

    /** Locks the log's folder, and opens the log unless the other control nodes have to be asked first. Returns the cluster's id. */
    private UUID openReplica(ControlSettings settings, ControlAddresses contacts) {
        LogSettings place = settings.log().orElseThrow();
        LocalReplica own = replica.orElseThrow();
        UUID cluster = own.openFolder().cluster();
        if (!settings.cluster().map(cluster::equals).orElse(true)) {
            String message =
                    "The control log in " + place.folder() + " cannot be opened: it belongs to cluster " + cluster
                            + ", but the configuration names cluster "
                            + settings.cluster().get()
                            + ". Correct the cluster id or the folder.";
            throw new ConnectionException(ErrorCode.CLUSTER_MISMATCH, message, null);
        }
        ProtocolMark.requireReadable(place.folder());
        ReplicaAgent.start(own, contacts.configured(), place.contact())
                .ifPresent(start -> ReplicaAgent.open(own, start, joined));
        return cluster;
    }

    /** Starts the leader's actor when the node gets its first replica; later calls do nothing. */
    private void startLeader(
            ControlSettings settings, MembershipSystem system, ControlAddresses contacts, UUID cluster) {
        if (!keepsLog.complete(null)) return;
        var limits = new SilenceLimits(
                settings.timing().nodeTimeout().toNanos(),
                settings.timing().driverGrace().toNanos(),
                settings.timing().heartbeat().toNanos());
        var setup = new ControlLeader.Setup(
                system,
                replica.orElseThrow()::log,
                contacts,
                cluster,
                settings.token(),
                limits,
                settings.timing().infeasibleGrace(),
                () -> projects);
        var leader = settings.losses().ofLeader(resumedAfterFailure(ControlLeader.create(setup)));
        inbox.open(system.system().systemActorOf(leader, MembershipSystem.LEADER, Props.empty()));
    }

    /**
     * Keeps an actor alive after an exception, which Pekko logs. By default Pekko stops the actor, and the log's leader would then do nothing.
     *
     * <p>The next tick or heartbeat completes what the failed message left unfinished, and senders repeat their requests.
     */
    private static <M> Behavior<M> resumedAfterFailure(Behavior<M> actor) {
        return Behaviors.supervise(actor).onFailure(RuntimeException.class, SupervisorStrategy.resume());
    }

    private ProcessId awaitJoined(List<String> controlNodes, ControlSettings settings) {
        Duration limit = settings.timing().requestLimit();
        var tlsCheck = new TlsJoinCheck(settings.tls());
        try {
            if (wait == Wait.UNLIMITED
                    || tlsCheck.provesToken()
                    || !replica.map(LocalReplica::hasFolder).orElse(false))
                return awaitOrRefuse(controlNodes, settings, tlsCheck);
            return joined.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            for (Throwable t = e; t != null; t = t.getCause()) if (t instanceof MobulaException coded) throw coded;
            throw new IllegalStateException("the control plane did not start", e);
        } catch (TimeoutException e) {
            String message = "No leader of the control log answered at " + String.join(", ", controlNodes) + " for "
                    + limit.toMillis()
                    + " ms. Start the control nodes (a majority of them; for a new cluster, all) or correct their addresses.";
            throw new ConnectionException(ErrorCode.CONNECTION_TIMED_OUT, message, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "The start of the control plane was interrupted. Start it again.", e);
        }
    }

    /** Waits until this node has joined. While no control node answers, checks whether TLS is the cause, so that the error names it. */
    private ProcessId awaitOrRefuse(List<String> controlNodes, ControlSettings settings, TlsJoinCheck tlsCheck)
            throws InterruptedException, ExecutionException, TimeoutException {
        String own = membership.orElseThrow().address();
        List<String> others =
                controlNodes.stream().filter(node -> !node.equals(own)).toList();
        long end = System.nanoTime() + settings.timing().requestLimit().toNanos();
        while (true) {
            long left = wait == Wait.UNLIMITED ? Long.MAX_VALUE : end - System.nanoTime();
            try {
                return joined.get(Math.clamp(left, 1, TLS_CHECK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException noAnswer) {
                Optional<String> problem = tlsCheck.problemAt(others);
                if (problem.isPresent() && !joined.isDone()) throw tlsCheck.refusal(problem.get(), noAnswer);
                if (left <= 0) throw noAnswer;
            }
        }
    }

    void setProjects(Map<ProjectName, Project> all) {
        projects = all;
    }

    void onFirstReplica(Runnable listener) {
        var _ = keepsLog.thenRun(listener);
    }

    Optional<JournalLog> journal() {
        return replica.flatMap(LocalReplica::log).flatMap(ControlLog::journal);
    }

    /** Closes the log before the Pekko membership. In the other order, a leader would stop hearing heartbeats while it could still log, and would declare all other nodes dead. */
    void end() {
        replica.ifPresent(LocalReplica::close);
        membership.ifPresent(MembershipSystem::close);
        feed.close();
    }
}
