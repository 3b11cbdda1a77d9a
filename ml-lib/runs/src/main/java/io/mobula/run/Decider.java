package io.mobula.run;

import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Tracer;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.Unlisted;
import io.mobula.run.exec.PoolStore;
import io.mobula.run.exec.Pools;
import io.mobula.run.exec.RunHooks;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.Services;
import io.mobula.run.exec.Timers;
import io.mobula.run.host.Hosts;
import io.mobula.run.host.Threads;
import io.mobula.run.log.CleanupClock;
import io.mobula.run.log.DeciderStarts;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Retention;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Standby;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the runs of one program. On a cluster it is a detached actor, which ends when it has had no run for a
 * while; in an embedded program it lives as long as the session.
 *
 * <p>It keeps nothing that is not in the journal. Each life begins by taking a new token, which ends the earlier life's
 * right to write and to command hosts.
 */
@Unlisted
public final class Decider implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(30);

    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(1);
    private static final long RETRY_MILLIS = 1_000;
    private static final long CLOSE_SECONDS = 5;
    /** The inbox is emptied when this many of its records have been read. */
    private static final int INBOX_RECORDS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Decider.class);

    /**
     * The services that a decider needs.
     *
     * @param classes finds a class of the user's program by its name
     */
    record Setup(
            Mobula mobula,
            RunStorage storage,
            InstantSource clock,
            RunProgram.Loader programs,
            Function<String, Class<?>> classes,
            RunHooks hooks) {}

    private final Setup setup;
    private final String program;
    private final RecordJournal journal;
    private final RunStore store;
    private final Timers timers;
    private final Runnable exit;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile @Nullable LiveRuns runs;
    private long inboxRead;
    private long busyNanos = System.nanoTime();

    private Decider(Setup setup, String program, Runnable exit) {
        this.setup = setup;
        this.program = program;
        this.journal = RecordJournal.of(setup.storage()).monotonic();
        this.store = new RunStore(journal);
        this.timers = new Timers(setup.clock(), setup.hooks());
        this.exit = exit;
    }

    /** @param exit called when the decider has ended itself */
    static Decider start(Setup setup, String program, Runnable exit) {
        var decider = new Decider(setup, program, exit);
        if (setup.storage().isEmbedded()) setup.storage().beforeClose(decider::nameUnfinishedRuns);
        setup.storage().beforeClose(decider::close);
        Threads.start(decider::live);
        return decider;
    }

    /**
     * Completes with the decider's fencing token once it has one; with {@link Journal#ABSENT} if it has lost the token.
     */
    CompletableFuture<Long> token() {
        return ready.thenApplyAsync(
                _ -> !ended.isDone() && runs().hasCurrentToken() ? runs().token() : Journal.ABSENT, Threads::start);
    }

    Timers timers() {
        return timers;
    }

    boolean isUpToDate() {
        return ready.isDone() && runs().isUpToDate();
    }

    /** Ends the decider and its hosts, as the end of an embedded program would. */
    void crash() {
        ready.join();
        ended.complete(true);
        runs().stopHosts();
        runs().abandon().join();
        runs = null; // nothing is left to close
    }

    private void live() {
        repeatUntil(this::recover);
        Threads.start(() -> repeatUntil(this::tick));
        Threads.start(this::cleanUpRegularly);
        Threads.start(() -> repeatUntil(this::trimFeed));
        repeatUntil(this::followInbox);
    }

    /** Repeats the action until it returns true or the decider ends, also after failures of the journal. */
    private void repeatUntil(BooleanSupplier action) {
        String warned = "";
        while (!ended.isDone()) {
            try {
                if (action.getAsBoolean()) return;
            } catch (RuntimeException failure) {
                boolean isShuttingDown =
                        failure instanceof SessionException session && session.code() == ErrorCode.SESSION_CLOSED;
                if (!ended.isDone() && !isShuttingDown && !failure.toString().equals(warned))
                    LOG.warn("Runs cannot continue at the moment: {}", failure.toString());
                warned = failure.toString();
                Threads.pause(RETRY_MILLIS);
            }
        }
    }

    private boolean recover() {
        DeciderStarts starts = DeciderStarts.read(journal, program).next(timers.now());
        Transaction begin = RecordJournal.setHeader(new Transaction(), Streams.DECIDER.of(program), starts)
                .delete(Streams.INBOX.of(program));
        long own = journal.commit(begin).orElseThrow();
        var hosts = new Hosts(setup.mobula(), setup.storage(), program, own);
        var pools = new Pools(new PoolStore(setup.storage(), program, own), timers, setup.hooks());
        var recovered = new LiveRuns(
                setup,
                program,
                new Services(setup.storage(), hosts, timers, pools, own, setup.hooks(), Tracer.of(setup.mobula())));
        runs = recovered;
        if (!ended.isDone()) recovered.recover();
        ready.complete(true);
        return true;
    }

    private boolean tick() {
        Threads.pause(Timers.TICK_MILLIS);
        timers.fireDue();
        if (!ended.isDone()) runs().tick();
        return false;
    }

    private boolean followInbox() {
        String inbox = Streams.INBOX.of(program);
        long version = journal.version(inbox);
        var ids = new LinkedHashSet<String>();
        inboxRead = journal.read(inbox, inboxRead, RunId.class, run -> ids.add(run.id()));
        ids.forEach(runs()::notice);
        if (!ids.isEmpty() || !runs().isEmpty()) busyNanos = System.nanoTime();

        Transaction empty = runs().fenced().expect(inbox, version).delete(inbox);
        boolean isIdle = !setup.storage().isEmbedded() && System.nanoTime() - busyNanos > IDLE.toNanos();
        if (isIdle && isOnStandby()) busyNanos = System.nanoTime();
        else if (isIdle) retire(empty);
        else if (inboxRead >= INBOX_RECORDS) emptyInbox(empty);
        else if (ids.isEmpty() && !runs().hasCurrentToken()) onTokenLost();
        else journal.changed(inbox, version).join();
        return false;
    }

    /** Whether a webhook starts a workflow of this program. Its requests must not wait for a new decider. */
    private boolean isOnStandby() {
        return Standby.workflows(journal).stream()
                .flatMap(workflow -> Registration.current(journal, workflow).value().stream())
                .anyMatch(registration -> registration.program().equals(program));
    }

    private void emptyInbox(Transaction empty) {
        long read = inboxRead;
        inboxRead = 0; // also if the answer is lost: reading an id twice does no harm
        if (journal.commit(empty).isPresent()) return;
        inboxRead = read;
        if (!runs().hasCurrentToken()) onTokenLost();
    }

    /** Ends unless a command has just arrived. Clients expect the token, so none can arrive afterwards (STEP-7). */
    private void retire(Transaction emptyInbox) {
        runs().stopHosts();
        if (journal.commit(emptyInbox.delete(Streams.DECIDER.of(program))).isPresent() || !runs().hasCurrentToken())
            onTokenLost();
    }

    /**
     * Handles the loss of the token. If the decider has given it up, it ends. Otherwise an earlier life may have written
     * late, so this one begins again; a life that is itself outdated is closed by the runtime meanwhile.
     */
    private void onTokenLost() {
        runs().abandon().join();
        if (journal.version(Streams.DECIDER.of(program)) == Journal.ABSENT) {
            close();
            exit.run();
            return;
        }
        Threads.pause(IDLE.toMillis());
        inboxRead = 0;
        repeatUntil(this::recover);
    }

    private void cleanUpRegularly() {
        Duration interval = Retention.MAX_CLEANUP_INTERVAL;
        while (!ended.isDone()) {
            try {
                List<RunStore.Stored> all = store.list();
                Retention retention = Retention.read(journal);
                interval = retention.cleanupInterval();
                retention.apply(store, all, CleanupClock.read(journal, timers.now()));
                AttachedRuns.deleteOrphans(store, all);
                if (setup.storage().isEmbedded()) journal.forEach(Streams.DECIDER.of(), this::removeIfEnded);
            } catch (RuntimeException failure) {
                if (!ended.isDone()) LOG.warn("Could not delete old runs: {}", failure.toString());
            }
            awaitEnd(interval);
        }
    }

    private boolean trimFeed() {
        awaitEnd(TRIM_INTERVAL);
        if (!ended.isDone()) new RunFeed(journal).trim();
        return false;
    }

    private void awaitEnd(Duration limit) {
        ended.copy()
                .completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private void removeIfEnded(Journal.Stream decider) {
        String other = Streams.lastPart(decider);
        if (!setup.storage().isOpen(other))
            journal.commit(new Transaction().delete(decider.name()).delete(Streams.INBOX.of(other)));
    }

    private LiveRuns runs() {
        return Objects.requireNonNull(runs);
    }

    private void nameUnfinishedRuns() {
        LiveRuns present = runs;
        if (present == null || ended.isDone()) return;
        for (String id : present.unfinished())
            setup.storage().nameAtEnd("Runs, until Workflows.startOnce or find continues them", id, () -> true);
    }

    /** Stops deciding. Running steps are not touched. */
    @Override
    public void close() {
        ended.complete(true);
        ready.complete(true);
        LiveRuns present = runs;
        if (present == null) return;
        present.abandon()
                .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
