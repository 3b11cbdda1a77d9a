package io.mobula.control.log;

import io.mobula.api.spi.AtomicFile;
import io.mobula.control.codec.EntryCodec;
import io.mobula.control.codec.SnapshotCodec;
import io.mobula.control.proto.ControlSnapshotProto;
import io.mobula.core.control.ControlState;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Connects {@link ControlState} to Ratis: applies log entries, returns their answers, reads and writes snapshots.
 *
 * <p>All methods of the life cycle must change its state: if {@code pause} did nothing, a follower would fail when it receives its first snapshot.
 */
final class ControlStateMachine extends BaseStateMachine {
    /** Suffix of a snapshot file that is being written. */
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

    private final ControlLog.Listener listener;
    private final SnapshotRule rule;
    private final AppliedMark mark;
    private final LogHealth health;
    private final Runnable snapshotDue;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Guards {@link #state} together with the order of the listener's calls. */
    private final Object order = new Object();

    private volatile ControlState state = ControlState.EMPTY;

    /** Bytes of the entries since the last snapshot. This and the next two fields are used only by the thread that applies entries. */
    private long bytesSince;

    private long entriesSince;
    private long lastSnapshotBytes;

    /** @param snapshotDue called on the thread that applies entries, after each entry until a snapshot was taken */
    ControlStateMachine(
            ControlLog.Listener listener, SnapshotRule rule, AppliedMark mark, LogHealth health, Runnable snapshotDue) {
        this.health = health;
        this.listener = listener;
        this.rule = rule;
        this.mark = mark;
        this.snapshotDue = snapshotDue;
    }

    /** Completed when Ratis has written and closed the log files. */
    CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        health.writeFailed(cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        closed.complete(null);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        getLifeCycle().startAndTransition(() -> {
            storage.init(raftStorage);
            deleteUnfinished();
            load();
        });
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        load();
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    private void load() throws IOException {
        SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
        if (latest == null) return;
        Path file = latest.getFile().getPath();
        MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            ControlState loaded = SnapshotCodec.decode(ControlSnapshotProto.parseFrom(in));
            synchronized (order) {
                state = loaded;
                setLastAppliedTermIndex(latest.getTermIndex());
                listener.applied(loaded);
            }
            taken(Files.size(file));
        }
    }

    private void taken(long snapshotBytes) {
        bytesSince = 0;
        entriesSince = 0;
        lastSnapshotBytes = snapshotBytes;
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var entry = transaction.getLogEntry();
        byte[] bytes = entry.getStateMachineLogEntry().getLogData().toByteArray();
        try {
            byte[] answer;
            synchronized (order) {
                ControlState.Applied applied = state.apply(EntryCodec.decodeEntry(bytes));
                state = applied.state();
                updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
                listener.applied(state);
                answer = EntryCodec.encodeAnswer(applied.answer());
            }
            mark.write(entry.getIndex());
            bytesSince += bytes.length;
            entriesSince++;
            if (rule.isDue(bytesSince, entriesSince, lastSnapshotBytes)) snapshotDue.run();
            return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void notifyLeaderReady() {
        long term = currentTerm();
        synchronized (order) {
            listener.leading(state, term);
        }
    }

    private long currentTerm() {
        try {
            return getServer().join().getDivision(getGroupId()).getInfo().getCurrentTerm();
        } catch (IOException e) {
            throw new IllegalStateException("the log has ended", e);
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        synchronized (order) {
            listener.following();
        }
    }

    /** Writes a snapshot, and deletes the unfinished file if that fails. Every attempt uses another file name, so files left behind would fill the disk. */
    static MD5Hash write(ControlState state, File file) throws IOException {
        boolean whole = false;
        try {
            AtomicFile.at(file.toPath()).durable().write(SnapshotCodec.encode(state)::writeTo);
            MD5Hash sum = MD5FileUtil.computeAndSaveMd5ForFile(file);
            whole = true;
            return sum;
        } finally {
            if (!whole) Files.deleteIfExists(file.toPath()); // without its sum it would be refused at the next start
        }
    }

    /** Deletes the unfinished files of a process that died while it wrote a snapshot. */
    private void deleteUnfinished() throws IOException {
        Path folder = storage.getSnapshotFile(0, 0).toPath().toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder)) return;
        try (var left = Files.newDirectoryStream(folder, "*" + AtomicFile.DRAFT)) {
            for (Path file : left) Files.delete(file);
        }
    }

    /** The state after the last applied entry. Never waits. */
    ControlState state() {
        return state;
    }

    /** The state; empty until this entry is applied. */
    Optional<ControlState> stateWith(long entry) {
        synchronized (order) {
            return getLastAppliedTermIndex().getIndex() >= entry ? Optional.of(state) : Optional.empty();
        }
    }

    @Override
    public long takeSnapshot() throws IOException {
        ControlState taken;
        TermIndex last;
        synchronized (order) {
            taken = state;
            last = getLastAppliedTermIndex();
        }
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        var sum = write(taken, file);
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file.toPath(), sum), last));
        taken(file.length());
        return last.getIndex();
    }
}
