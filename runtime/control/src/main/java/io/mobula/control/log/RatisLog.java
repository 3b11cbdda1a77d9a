package io.mobula.control.log;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.control.codec.EntryCodec;
import io.mobula.control.log.LogSettings.Start;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.EntryAnswer;
import io.mobula.core.control.Replica;
import io.mobula.journal.JournalLog;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;

/**
 * {@link ControlLog} on Apache Ratis. Only the leading replica accepts entries, and only from its own process.
 *
 * <p>Cost: one fsync for each entry, and a network round trip if there are other replicas. Entries that are submitted at the same time share both.
 */
public final class RatisLog implements ControlLog {
    private static final long TRANSFER_LIMIT_MILLIS = 5_000;

    /** Interval at which {@link #close} checks whether the port is free. */
    private static final long PORT_CHECK_NANOS = 5_000_000;

    private static final long FAILED_CLOSE_SECONDS = 10;
    private static final long CHECK_EVERY_MILLIS = 1_500;

    private static final Logger LOG = LazyLogger.of(RatisLog.class);

    private final StorageFolder folder;
    private final AppliedMark mark;
    private final LogSettings settings;
    private final Replica self;
    private final ControlStateMachine machine;
    private final RaftServer server;
    private final RaftGroupId group;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final ConfirmationBatcher confirmations = new ConfirmationBatcher(() -> submit(ControlEntry.NOTHING));
    private final ScheduledExecutorService checks = Threads.scheduler("mobula-log-checks");
    private final GroupWriter writer;
    private final JournalGroup journal;

    private RatisLog(
            StorageFolder folder,
            LogSettings settings,
            Start start,
            Listener listener,
            SnapshotRule rule,
            LogHealth health)
            throws IOException {
        this.folder = folder;
        this.settings = settings;
        this.group = RaftGroupId.valueOf(folder.identity().cluster());
        this.mark = AppliedMark.open(folder.path());
        this.self = new Replica(folder.identity().replica(), settings.address(), settings.contact());
        this.machine = new ControlStateMachine(listener, rule, mark, health, this::snapshot);
        var journalHealth = new LogHealth(LogHealth.ANSWER_LIMIT);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self.id()))
                .setProperties(RatisSettings.of(folder.path(), settings, start))
                .setParameters(RatisTls.parameters(settings.tls()))
                .setGroup(RaftGroup.valueOf(group, start == Start.FOUND ? List.of(RatisPeers.peer(self)) : List.of()))
                .setStateMachineRegistry(id -> id.equals(JournalGroup.ID) ? journalMachine(journalHealth) : machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        this.writer = new GroupWriter(server, group, health, "control log in " + folder.path());
        this.journal =
                new JournalGroup(server, new JournalGroup.Control(self, group, settings, this, machine), journalHealth);
    }

    private JournalStateMachine journalMachine(LogHealth health) {
        return new JournalStateMachine(
                JournalGroup.folderIn(folder.path()),
                JournalGroup.SNAPSHOTS,
                health,
                () -> journal.writer().snapshot());
    }

    /** Opens the folder in the settings and starts its replica. */
    public static RatisLog open(LogSettings settings, Start start, ControlLog.Listener listener) {
        return open(StorageFolder.open(settings.folder()), settings, start, listener);
    }

    /** Starts the replica in a folder that is already open. The log closes the folder. */
    public static RatisLog open(StorageFolder folder, LogSettings settings, Start start, ControlLog.Listener listener) {
        return open(folder, settings, start, listener, SnapshotRule.DEFAULT, new LogHealth(LogHealth.ANSWER_LIMIT));
    }

    static RatisLog open(
            StorageFolder folder,
            LogSettings settings,
            Start start,
            Listener listener,
            SnapshotRule rule,
            LogHealth health) {
        try {
            requireFree(settings);
            LogFiles.requireWhole(folder.path());
            var log = new RatisLog(folder, settings, start, listener, rule, health);
            log.start();
            return log;
        } catch (StartException e) {
            folder.close();
            throw e;
        } catch (IOException | UncheckedIOException | IllegalStateException | CompletionException e) {
            folder.close();
            throw LogFiles.damaged(settings.folder(), e);
        }
    }

    private void start() throws IOException {
        try {
            OptionalLong reached = mark.read();
            server.start();
            long last = server.getDivision(group).getRaftLog().getNextIndex() - 1;
            if (reached.isPresent() && last < reached.getAsLong())
                throw LogFiles.cut(folder.path(), last, reached.getAsLong());
            journal.requireWhole();
            var _ = checks.scheduleWithFixedDelay(
                    this::check, CHECK_EVERY_MILLIS, CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (IOException | RuntimeException e) {
            Optional<StartException> inJournal = journal.explain(e);
            server.close();
            mark.close();
            if (inJournal.isPresent()) throw inJournal.get();
            throw e;
        }
    }

    private void check() {
        try {
            if (status().needsEntry()) {
                var _ = submit(ControlEntry.NOTHING);
            }
        } catch (RuntimeException e) {
            LOG.warn("Could not check the followers of the control log: {}. Trying again.", e.toString());
        }
        journal.check();
    }

    @Override
    public CompletionStage<EntryAnswer> submit(ControlEntry entry) {
        return CompletableFuture.completedFuture(entry)
                .thenApply(EntryCodec::encode)
                .thenCompose(writer::append)
                .thenCompose(RatisLog::answer);
    }

    private static CompletionStage<EntryAnswer> answer(byte[] reply) {
        try {
            return CompletableFuture.completedFuture(EntryCodec.decodeAnswer(reply));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Confirms the lead by logging an empty entry. A linearizable read of Ratis is not enough: it is answered locally if an earlier read had the same index, so a leader that was replaced would
     * confirm itself.
     */
    @Override
    public CompletionStage<Void> confirm() {
        LogStatus now = status();
        if (now.leads() && now.group().size() == 1) return CompletableFuture.completedFuture(null);
        return confirmations.next();
    }

    @Override
    public CompletionStage<Void> change(List<Replica> from, List<Replica> to) {
        return journal.coordinator().change(to, () -> changeControl(from, to));
    }

    @Override
    public Optional<JournalLog> journal() {
        return Optional.of(journal);
    }

    @Override
    public boolean journalNeeds(Replica replica) {
        return journal.includes(replica);
    }

    private CompletionStage<Void> changeControl(List<Replica> from, List<Replica> to) {
        var wanted = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(from.stream().map(RatisPeers::peer).toList())
                .setServersInNewConf(to.stream().map(RatisPeers::peer).toList())
                .build();
        var request = new SetConfigurationRequest(client, server.getId(), group, calls.incrementAndGet(), wanted);
        try {
            return server.setConfigurationAsync(request)
                    .thenCompose(GroupWriter::succeeded)
                    .thenAccept(_ -> {});
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletionStage<Void> transfer(Replica next) {
        var request = new TransferLeadershipRequest(
                client,
                server.getId(),
                group,
                calls.incrementAndGet(),
                RaftPeerId.valueOf(next.id()),
                TRANSFER_LIMIT_MILLIS);
        try {
            return server.transferLeadershipAsync(request)
                    .thenCompose(GroupWriter::succeeded)
                    .thenAccept(_ -> {});
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void snapshot() {
        writer.snapshot();
    }

    @Override
    public Optional<String> failure() {
        return writer.failure().or(journal.writer()::failure);
    }

    @Override
    public LogStatus status() {
        try {
            return RatisPeers.status(server.getDivision(group), self);
        } catch (IOException e) {
            return RatisPeers.ended(server.getId());
        }
    }

    /** Returns when the log is on disk and its port is free. Netty's threads end two seconds later. */
    @Override
    public void close() {
        checks.shutdown();
        boolean failed = failure().isPresent();
        var filesClosed = CompletableFuture.allOf(machine.closed(), journal.stop());
        // After a failed write, Ratis may never finish closing. The node must end anyway, so that it is restarted.
        if (failed) filesClosed = filesClosed.completeOnTimeout(null, FAILED_CLOSE_SECONDS, TimeUnit.SECONDS);
        var ended = CompletableFuture.runAsync(
                this::end, end -> Threads.daemon("mobula-log-end").start(end));
        CompletableFuture.anyOf(filesClosed, ended).join();
        while (!ended.isDone() && !isFree(settings)) LockSupport.parkNanos(PORT_CHECK_NANOS);
        try {
            mark.close();
        } catch (IOException e) {
            warnNotClosed(e);
        } finally {
            folder.close();
        }
    }

    private void end() {
        try {
            server.close();
        } catch (IOException e) {
            warnNotClosed(e);
        }
    }

    private void warnNotClosed(IOException e) {
        LOG.warn(
                "Could not cleanly close the control log in {}: {}. It recovers when it is opened again.",
                folder.path(),
                e.toString());
    }

    private static boolean isFree(LogSettings settings) {
        try {
            requireFree(settings);
            return true;
        } catch (StartException | IOException taken) {
            return false;
        }
    }

    /** Fails if the port is in use. Ratis would end the JVM in that case. */
    private static void requireFree(LogSettings settings) throws IOException {
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(settings.host(), settings.port()));
        } catch (BindException e) {
            String message = "The control log cannot listen on " + settings.address() + ": " + e.getMessage()
                    + ". Stop the process that uses the port, or configure another one.";
            throw new StartException(ErrorCode.PORT_IN_USE, message, e);
        }
    }
}
