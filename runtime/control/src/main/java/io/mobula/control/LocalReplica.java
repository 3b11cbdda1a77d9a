package io.mobula.control;

import io.mobula.control.log.ControlLog;
import io.mobula.control.log.LogSettings;
import io.mobula.control.log.LogStatus;
import io.mobula.control.log.ProtocolMark;
import io.mobula.control.log.RatisLog;
import io.mobula.control.log.StorageFolder;
import io.mobula.core.control.Replica;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * This process's replica of the control log, if it has one. It can be added and removed while the node runs.
 *
 * <p>Thread safety: any thread. Opening and closing run one after the other on a separate thread.
 */
final class LocalReplica implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(LocalReplica.class);
    private static final Duration HEALTH_INTERVAL = Duration.ofMillis(500);

    private final LogSettings settings;
    private final LeaderInbox inbox;
    private final Consumer<String> onFailed;
    private final ExecutorService thread = Threads.executor("mobula-log");

    private volatile Optional<StorageFolder> folder = Optional.empty();
    private volatile Optional<ControlLog> log = Optional.empty();

    /** @param onFailed gets the reason if the log cannot be written any more */
    LocalReplica(LogSettings settings, LeaderInbox inbox, Consumer<String> onFailed) {
        this.settings = settings;
        this.inbox = inbox;
        this.onFailed = onFailed;
    }

    /** Locks the folder for this process and reads whose replica it holds. */
    StorageFolder.Identity openFolder() {
        StorageFolder opened = StorageFolder.open(settings.folder());
        folder = Optional.of(opened);
        return opened.identity();
    }

    /** Creates an empty replica, unless the folder already holds one, and locks the folder. */
    StorageFolder.Identity create(UUID cluster) {
        if (!StorageFolder.exists(settings.folder())) StorageFolder.create(settings.folder(), cluster, settings.node());
        return openFolder();
    }

    boolean hasFolder() {
        return folder.isPresent();
    }

    /** Description of this replica, as the other replicas see it. */
    Optional<Replica> self() {
        return folder.map(opened ->
                new Replica(opened.identity().replica(), settings.host() + ":" + settings.port(), settings.contact()));
    }

    /** True if this node has fixed ports. Without them the other replicas could not find it after a restart. */
    boolean hasFixedPorts() {
        return settings.port() != 0 && !settings.contact().endsWith(":0");
    }

    boolean isFounder() {
        return folder.map(StorageFolder::isFounder).orElse(false);
    }

    boolean isFormed() {
        return folder.map(StorageFolder::isFormed).orElse(false);
    }

    CompletableFuture<Void> open(LogSettings.Start start) {
        return CompletableFuture.runAsync(
                () -> {
                    StorageFolder opened = folder.orElseThrow();
                    if (start == LogSettings.Start.FOUND) opened.found();
                    ProtocolMark.write(opened.path());
                    log = Optional.of(RatisLog.open(opened, settings, start, inbox));
                    inbox.logOpened();
                    Threads.daemon("mobula-log-health").start(this::watchHealth);
                },
                thread);
    }

    /** Needs a thread of its own: after a failed write, Ratis may block the actors' one thread for ever. */
    private void watchHealth() {
        Optional<ControlLog> watched = log;
        while (watched.isPresent() && watched.equals(log)) {
            Optional<String> failure = watched.get().failure();
            if (failure.isPresent()) {
                onFailed.accept(failure.get());
                return;
            }
            LockSupport.parkNanos(this, HEALTH_INTERVAL.toNanos());
        }
    }

    /** The log; empty while it is not open. */
    Optional<ControlLog> log() {
        return log;
    }

    Optional<LogStatus> status() {
        return log.map(ControlLog::status);
    }

    /** Forgets the folder after its log could not be opened; the log has already released the lock. */
    void forgetFolder() {
        folder = Optional.empty();
    }

    /** Closes this replica after it was removed from the group, and moves its folder aside. */
    CompletableFuture<Void> drop() {
        inbox.logClosed();
        return CompletableFuture.runAsync(
                () -> {
                    end();
                    Path aside = StorageFolder.retire(settings.folder());
                    LOG.info(
                            "This node does not keep a replica of the control log any more. Its old files are in {}.",
                            aside);
                },
                thread);
    }

    private void end() {
        Optional<ControlLog> open = log;
        log = Optional.empty();
        if (open.isPresent()) open.get().close();
        else folder.ifPresent(StorageFolder::close);
        folder = Optional.empty();
    }

    /** Returns when the log is closed. */
    @Override
    public void close() {
        inbox.logClosed();
        CompletableFuture.runAsync(this::end, thread).join();
        thread.shutdown();
    }
}
