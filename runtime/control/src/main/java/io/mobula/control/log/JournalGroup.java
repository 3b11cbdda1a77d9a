package io.mobula.control.log;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import io.mobula.control.codec.SnapshotCodec;
import io.mobula.core.control.Replica;
import io.mobula.journal.JournalLog;
import io.mobula.journal.JournalReplica;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The journal's Raft group in the Ratis server of a control node. It has its own log, folder and leader, and is created
 * later than the control log (JRN-7).
 */
final class JournalGroup implements JournalLog {
    /** The id of the journal's Raft group: the same in every cluster, and the name of the group's folder. Its last bytes spell "journal". */
    static final RaftGroupId ID = RaftGroupId.valueOf(new UUID(0, 0x6a6f75726e616cL));

    /** A snapshot copies at most one segment, whatever the size of the journal. */
    static final SnapshotRule SNAPSHOTS = new SnapshotRule(64L << 20, 20_000);

    private static final Logger LOG = LazyLogger.of(JournalGroup.class);
    private static final Duration RECLAIM_LIMIT = Duration.ofMillis(500);
    private static final byte[] NOTHING = {};

    private final RaftServer server;
    private final Path folder;
    private final Control control;
    private final GroupWriter writer;
    private final ErasureWriter erasures;
    private final JournalAdmin admin;
    private final JournalCoordinator coordinator;
    private final ConfirmationBatcher confirmations = new ConfirmationBatcher(() -> append(NOTHING));
    private final ActorFiles actorFiles = new ActorFiles();
    private volatile boolean isStopped;
    private volatile Optional<RaftServer.Division> lastDivision = Optional.empty();

    /** Used only by the regular check. */
    private String lastWarning = "";

    /** The replica of the control log in the same server. */
    record Control(
            Replica self, RaftGroupId group, LogSettings settings, ControlLog log, ControlStateMachine machine) {}

    JournalGroup(RaftServer server, Control control, LogHealth health) {
        this.server = server;
        this.folder = folderIn(control.settings().folder());
        this.control = control;
        this.writer = new GroupWriter(server, ID, health, "journal of runs in " + folder);
        this.erasures = new ErasureWriter(writer);
        this.admin = new JournalAdmin(server, control.group(), control.settings());
        this.coordinator = new JournalCoordinator(admin, control.log()::status);
    }

    static Path folderIn(Path controlFolder) {
        return controlFolder
                .toAbsolutePath()
                .resolve("raft")
                .resolve(ID.getUuid().toString());
    }

    /** Verifies that the log was not cut short. Call it after the server has started. */
    void requireWhole() {
        division().ifPresent(division -> {
            long last = division.getRaftLog().getNextIndex() - 1;
            long applied = machine(division).appliedBeforeStart().orElse(last);
            if (last < applied)
                throw damaged(
                        "its log ends with entry " + last + ", but entry " + applied + " was already applied", null);
        });
    }

    /** The error for a server that did not start, if the journal's files are the cause. */
    Optional<StartException> explain(Exception failure) {
        try {
            division().ifPresent(RaftServer.Division::getRaftLog);
            return Optional.empty();
        } catch (IllegalStateException logNotOpened) {
            Throwable cause = failure;
            while (cause.getCause() != null) cause = cause.getCause();
            return Optional.of(damaged(
                    cause instanceof ObjectLostException lost
                            ? "its file " + lost.context().get("file") + " is damaged"
                            : cause.toString(),
                    failure));
        }
    }

    private StartException damaged(String finding, @Nullable Exception cause) {
        return new StartException(
                ErrorCode.CONTROL_LOG_DAMAGED,
                "The journal of runs cannot be opened: " + finding + ". " + remedyForDamage(),
                cause);
    }

    @Override
    public String remedyForDamage() {
        return "Move the folder " + folder
                + " away while the node is stopped. The node gets a new copy from the other control nodes."
                + " If there are none, all runs are lost unless you restore a backup.";
    }

    /** Remembers the division while it is open, because every request needs it, and Ratis copies all groups to list them. */
    private Optional<RaftServer.Division> division() {
        Optional<RaftServer.Division> known = lastDivision;
        if (known.isPresent() && known.get().getInfo().getLifeCycleState() == LifeCycle.State.RUNNING) return known;
        known = findDivision();
        lastDivision = known;
        return known;
    }

    private Optional<RaftServer.Division> findDivision() {
        try {
            for (RaftGroupId group : server.getGroupIds())
                if (group.equals(ID)) return Optional.of(server.getDivision(ID));
        } catch (IOException e) {
            LOG.debug("The journal's group is not open", e);
        }
        return Optional.empty();
    }

    private static JournalStateMachine machine(RaftServer.Division division) {
        return (JournalStateMachine) division.getStateMachine();
    }

    @Override
    public Optional<JournalReplica> leading() {
        return division()
                .filter(division -> division.getInfo().isLeaderReady())
                .flatMap(division -> machine(division).replica());
    }

    /** Confirms the lead with an entry, for the reason given at {@link RatisLog#confirm}. */
    @Override
    public CompletionStage<Optional<JournalReplica>> latest() {
        Optional<RaftServer.Division> division = division();
        Optional<JournalReplica> replica = leading();
        if (division.isEmpty() || replica.isEmpty())
            return coordinator.confirmAbsence().thenApply(_ -> Optional.empty());
        var members = division.get().getRaftConf().getAllPeers();
        if (members.size() == 1 && members.iterator().next().getId().equals(server.getId()))
            return CompletableFuture.completedFuture(replica);
        return confirmations
                .next()
                .thenApply(_ ->
                        Optional.of(leading().orElseThrow(() -> new IllegalStateException("it has lost the lead"))));
    }

    @Override
    public CompletionStage<Void> create() {
        return coordinator.create();
    }

    @Override
    public CompletionStage<byte[]> append(byte[] entry) {
        return writer.append(entry);
    }

    /** Names the replicas of the control log, which the journal's group follows (JRN-8) and which exist before it. */
    @Override
    public List<String> replicaNodes() {
        List<Replica> group = control.log().status().group();
        List<String> names =
                group.stream().flatMap(replica -> replica.node().stream()).toList();
        return names.size() == group.size() ? names : List.of();
    }

    @Override
    public Optional<byte[]> controlState(long entry) {
        return control.machine()
                .stateWith(entry)
                .map(state -> SnapshotCodec.encode(state).toByteArray());
    }

    @Override
    public Map<ProjectName, Set<SavedValue.File>> actorFiles() {
        return actorFiles.in(control.machine().state());
    }

    GroupWriter writer() {
        return writer;
    }

    JournalCoordinator coordinator() {
        return coordinator;
    }

    /** Whether the replica is a member of the journal's group, or is becoming one. */
    boolean includes(Replica replica) {
        return coordinator.isAdding(replica)
                || division().stream()
                        .flatMap(division -> division.getRaftConf().getAllPeers().stream())
                        .anyMatch(peer -> peer.getId().toString().equals(replica.id()));
    }

    /** The regular check. Call it from one thread. */
    void check() {
        try {
            Optional<RaftServer.Division> division = division();
            coordinator.check(division.isPresent());
            if (division.isPresent() && writer.failure().isEmpty()) check(division.get());
        } catch (IOException | RuntimeException e) {
            if (!isStopped && !e.toString().equals(lastWarning))
                LOG.warn("Could not check the journal of runs in {}: {}. Trying again.", folder, e.toString());
            lastWarning = e.toString();
        }
    }

    private void check(RaftServer.Division division) throws IOException {
        if (!division.getInfo().isAlive()) {
            // Ratis ends a removed member. It is needed again if the control log's part of the change fails.
            if (!isStopped) admin.open(control.self(), Set.of());
            return;
        }
        if (RatisPeers.status(division, control.self()).needsEntry()) {
            var _ = confirmations.next();
        }
        machine(division).freeSpace(RECLAIM_LIMIT);
        leading()
                .ifPresent(
                        leader -> erasures.check(leader, division.getRaftLog().getNextIndex()));
    }

    /** The future completes when the server has closed the group's files. */
    CompletableFuture<Void> stop() {
        isStopped = true;
        coordinator.close();
        return division()
                .map(division -> machine(division).closed())
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }
}
