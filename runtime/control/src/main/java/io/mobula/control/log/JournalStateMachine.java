package io.mobula.control.log;

import io.mobula.journal.JournalReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Connects a {@link JournalReplica} to Ratis. An empty entry changes nothing; it confirms the leader. */
final class JournalStateMachine extends BaseStateMachine {
    static final String WORKING_FOLDER = "segments";

    /** A quiet journal would need hours or days for its {@link SnapshotRule}. It gets a snapshot after this time and these bytes. */
    private static final Duration QUIET_INTERVAL = Duration.ofMinutes(5);

    private static final long QUIET_BYTES = 1 << 20;

    /** A busy journal deletes segments all the time. It gets a snapshot for them at most this often. */
    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(30);

    private final Path folder;
    private final JournalSnapshots snapshots;
    private final SnapshotRule rule;
    private final LogHealth health;
    private final Runnable snapshotDue;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile Optional<JournalReplica> replica = Optional.empty();
    private volatile Optional<AppliedMark> mark = Optional.empty();
    private volatile OptionalLong appliedBeforeStart = OptionalLong.empty();

    // Since the last snapshot. Written only by the thread that applies entries.
    private long bytesSince;
    private long entriesSince;
    private volatile long snapshotNanos = System.nanoTime();

    JournalStateMachine(Path folder, SnapshotRule rule, LogHealth health, Runnable snapshotDue) {
        this.folder = folder;
        this.snapshots =
                new JournalSnapshots(folder.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME), System::nanoTime);
        this.rule = rule;
        this.health = health;
        this.snapshotDue = snapshotDue;
    }

    /** Empty while the replica is being loaded, and after it was closed. */
    Optional<JournalReplica> replica() {
        return replica;
    }

    OptionalLong appliedBeforeStart() {
        return appliedBeforeStart;
    }

    /** Completed when Ratis has written and closed the log files. */
    CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            FileUtils.deleteFully(
                                    storage.getStorageDir().getTmpDir()); // snapshots that were received in part
                            load();
                            mark = Optional.of(AppliedMark.open(folder));
                            appliedBeforeStart = mark.orElseThrow().read();
                        },
                        IOException.class);
    }

    @Override
    public void pause() {
        if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING))
            getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        try {
            getLifeCycle().startAndTransition(this::load, IOException.class);
        } catch (IOException | RuntimeException e) {
            health.writeFailed(e);
            throw e;
        }
    }

    private void load() throws IOException {
        closeReplica();
        Path working = folder.resolve(WORKING_FOLDER);
        FileUtils.deleteFully(working);
        Optional<Path> snapshot = snapshots.load();
        replica = Optional.of(JournalReplica.open(Files.createDirectories(working), snapshot));
        if (snapshot.isPresent()) setLastAppliedTermIndex(getLatestSnapshot().getTermIndex());
    }

    /** Throws after a failure, which stops this replica: with a failed future Ratis would skip the entry. */
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        byte[] bytes = entry.getStateMachineLogEntry().getLogData().toByteArray();
        try {
            byte[] answer = bytes.length == 0 ? bytes : replica.orElseThrow().apply(bytes);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            mark.orElseThrow().write(entry.getIndex());
            bytesSince += bytes.length;
            if (rule.isDue(bytesSince, ++entriesSince, 0) || isQuietAndDue()) snapshotDue.run();
            return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
        } catch (IOException | RuntimeException e) {
            health.writeFailed(e);
            throw new IllegalStateException("entry " + entry.getIndex() + " of the journal cannot be applied", e);
        }
    }

    private boolean isQuietAndDue() {
        return bytesSince >= QUIET_BYTES && System.nanoTime() - snapshotNanos > QUIET_INTERVAL.toNanos();
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        if (isQuietAndDue()) replica.orElseThrow().compactIfSmall();
        snapshots.take(replica.orElseThrow(), last);
        snapshotNanos = System.nanoTime();
        bytesSince = 0;
        entriesSince = 0;
        return last.getIndex();
    }

    /** Frees disk space for about this long. Any thread. */
    void freeSpace(Duration limit) throws IOException {
        Optional<JournalReplica> open = replica;
        if (open.isEmpty()) return;
        snapshots.deleteOld();
        if (!open.get().reclaim()) {
            // Each applied entry also reclaims, and may have taken the last step.
            if (open.get().hasReclaimedSinceSnapshot() && System.nanoTime() - snapshotNanos > BUSY_INTERVAL.toNanos())
                snapshotDue.run();
            return;
        }
        for (long end = System.nanoTime() + limit.toNanos(); System.nanoTime() - end < 0; ) {
            if (open.get().reclaim()) continue;
            snapshotDue.run(); // the latest snapshot still has links to the deleted segments
            return;
        }
    }

    @Override
    public JournalSnapshots getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        health.writeFailed(cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        closed.complete(null);
    }

    private void closeReplica() throws IOException {
        Optional<JournalReplica> open = replica;
        replica = Optional.empty();
        if (open.isPresent()) open.get().close();
    }

    @Override
    public void close() throws IOException {
        closeReplica();
        if (mark.isPresent()) mark.get().close();
    }
}
