package io.mobula.run;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Wait;
import io.mobula.run.exec.LiveRun;
import io.mobula.run.exec.Replay;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.Services;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs that a decider executes while it holds one fencing token. */
final class LiveRuns {
    private static final int READERS = 256;

    /** A new decider replays this many runs at a time, so that a run with a new command need not wait for all others. */
    private static final int REPLAYS = 64;

    /** A longer replay probably waits for something, and makes room for the next. */
    private static final long REPLAY_MILLIS = 250;

    private static final int MOST_PROGRAMS = 16;
    private static final long RETRY_MILLIS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(LiveRuns.class);

    /** The entry for one run, from its first notification until it has ended or was given up. */
    private static final class Entry {
        /** The run in memory; null while it is being read from the journal. */
        @Nullable
        LiveRun run;
        /** Whether the run's code has been started. */
        boolean executes;

        /** Whether commands have arrived since the run was read. One of them may have restarted it after its end. */
        boolean noticed;
    }

    /** The code of one definition. It has its own lock, because a load may wait for a node. */
    private static final class SharedProgram {
        private @Nullable RunProgram program;

        synchronized RunProgram get(Supplier<RunProgram> load) {
            if (program == null) program = load.get();
            return program;
        }
    }

    private final Decider.Setup setup;
    private final String program;
    private final Services services;
    private final RunStore store;
    private final Map<String, Entry> entries = new HashMap<>();
    private final LinkedHashMap<RunCommand.Define, SharedProgram> programs = new LinkedHashMap<>();
    private final Semaphore readers = new Semaphore(READERS);
    private Map<String, Wait> waits = Map.of();
    private volatile boolean abandoned;

    LiveRuns(Decider.Setup setup, String program, Services services) {
        this.setup = setup;
        this.program = program;
        this.services = services;
        this.store = new RunStore(RecordJournal.of(services.storage()).monotonic());
    }

    /** Reads all runs before it executes one, so that their running steps and their slots in pools are known. */
    void recover() {
        var reading = new LinkedHashMap<String, CompletableFuture<Optional<LiveRun>>>();
        for (RunStore.Stored run : store.list())
            if (isOurs(run))
                reading.put(
                        run.summary().id(),
                        CompletableFuture.supplyAsync(() -> read(run.summary().id()), Threads::start));
        var open = new ArrayList<AttemptId>();
        reading.values().forEach(run -> run.join().ifPresent(live -> open.addAll(live.openAttempts())));
        services.pools().recover();
        services.hosts().inherit(open);
        // Runs with steps at hosts go first, because only they know which resources those steps take.
        var waiting = new ConcurrentLinkedQueue<Entry>();
        reading.values().stream()
                .flatMap(run -> run.join().stream())
                .sorted(Comparator.comparing(run -> run.openAttempts().isEmpty()))
                .forEachOrdered(run -> enter(run.id(), run).ifPresent(waiting::add));
        for (int i = 0; i < REPLAYS; i++) executeNext(waiting);
    }

    private void executeNext(Queue<Entry> waiting) {
        Entry entry = waiting.poll();
        if (entry == null) return;
        var _ = execute(entry)
                .completeOnTimeout(false, REPLAY_MILLIS, TimeUnit.MILLISECONDS)
                .thenRunAsync(() -> executeNext(waiting), Threads::start);
    }

    /** Reads a run that is new or has new commands. */
    synchronized void notice(String id) {
        Entry entry = entries.get(id);
        if (entry == null) {
            entries.put(id, new Entry());
            Threads.start(() -> read(id).ifPresentOrElse(run -> begin(id, run), () -> remove(id)));
            return;
        }
        entry.noticed = true;
        LiveRun run = entry.run;
        if (run == null) return;
        var _ = execute(entry);
        Threads.start(() -> readWithRetries(id, run::refresh));
    }

    private Optional<LiveRun> read(String id) {
        var read = new AtomicReference<LiveRun>();
        readWithRetries(
                id,
                () -> store.find(id).filter(this::isOurs).ifPresent(run -> {
                    try {
                        read.set(new LiveRun(services, store, run));
                    } catch (IllegalStateException | ObjectLostException unreadable) {
                        fail(run, String.valueOf(unreadable.getMessage()));
                    }
                }));
        return Optional.ofNullable(read.get());
    }

    /** Ends a run whose records cannot be read, so that nobody waits for it. Its records stay for a retry. */
    private void fail(RunStore.Stored run, String why) {
        var failure = new Failure("", Failure.Reason.THREW, why);
        RunSummary failed =
                run.summary().in(RunSummary.State.FAILED, services.timers().now());
        Transaction change = run.ifUnchanged().expect(Streams.DECIDER.of(program), token());
        RunStore.setEnded(change, failed, new Ending.Failed(failure, List.of()));
        store.journal().commit(change);
    }

    /** Repeats reads while the journal is unavailable. Gives up at a record that cannot be decoded. */
    private void readWithRetries(String id, Runnable reads) {
        readers.acquireUninterruptibly();
        try {
            while (!abandoned) {
                try {
                    reads.run();
                    return;
                } catch (RuntimeException failure) {
                    if (!abandoned) LOG.warn("Could not read run {}: {}", id, failure.toString());
                    if (failure instanceof IllegalStateException) return;
                    Threads.pause(RETRY_MILLIS);
                }
            }
        } finally {
            readers.release();
        }
    }

    private boolean isOurs(RunStore.Stored run) {
        return run.summary().program().equals(program) && !run.summary().state().hasEnded();
    }

    private synchronized void begin(String id, LiveRun run) {
        enter(id, run).ifPresent(entry -> {
            var _ = execute(entry);
            if (entry.noticed) notice(id);
        });
    }

    /** Starts the run's code, unless that has happened. Completes when the code has been checked against the history. */
    private synchronized CompletableFuture<Boolean> execute(Entry entry) {
        if (abandoned || entry.executes) return CompletableFuture.completedFuture(true);
        entry.executes = true;
        LiveRun run = Objects.requireNonNull(entry.run);
        return run.execute(setup.classes(), this::program, (owner, code) -> rehearse(run.id(), owner, code));
    }

    /** Keeps the run until it is gone. Empty if this decider has ended. */
    private synchronized Optional<Entry> enter(String id, LiveRun run) {
        if (abandoned) return Optional.empty();
        Entry entry = entries.computeIfAbsent(id, _ -> new Entry());
        entry.run = run;
        run.note("");
        var _ = run.gone()
                .thenAcceptAsync(
                        ended -> {
                            // If the token is the reason, the run's steps belong to the next decider.
                            if (ended) run.releaseAfterSteps();
                            else
                                readWithRetries(id, () -> {
                                    if (hasCurrentToken()) run.release();
                                });
                            remove(id);
                        },
                        Threads::start);
        return Optional.of(entry);
    }

    /** Replays a run without effects. The real run waits for room on the disk, so a lack of it is no reason to stop. */
    private Replay.Findings rehearse(String id, Class<?> owner, RunProgram code) {
        var copy = new AtomicReference<RunCopy>();
        readWithRetries(id, () -> RunCopy.ofResting(store, id).ifPresent(copy::set));
        return Optional.ofNullable(copy.get())
                .map(run -> DryRun.of(setup, run, owner, code).findings())
                .filter(found -> found.stop().stream()
                        .noneMatch(why -> why.thrown().types().contains(ObjectStoreFullException.class.getName())))
                .orElse(Replay.Findings.NONE);
    }

    /**
     * Loads the code of a definition, or takes it from the cache. Runs with the same definition share the code and its
     * captured values.
     */
    private RunProgram program(RunCommand.Define definition, Values values) {
        SharedProgram shared;
        synchronized (programs) {
            if (programs.size() > MOST_PROGRAMS) programs.pollFirstEntry();
            shared = programs.computeIfAbsent(definition, _ -> new SharedProgram());
        }
        return shared.get(() -> setup.programs().load(definition, values));
    }

    private synchronized void remove(String id) {
        if (Objects.requireNonNull(entries.remove(id)).noticed) notice(id);
    }

    /** Gives the hosts the current time, and tells each run why its steps wait. */
    synchronized void tick() {
        if (abandoned) return;
        Map<String, Wait> before = waits;
        waits = services.hosts().tick();
        for (String id : before.keySet()) if (!waits.containsKey(id)) note(id, "");
        waits.forEach((id, wait) -> {
            if (!wait.equals(before.get(id))) note(id, WaitTexts.of(wait));
        });
    }

    private void note(String id, String text) {
        Entry entry = entries.get(id);
        if (entry != null && entry.run != null) entry.run.note(text);
    }

    /** The ids of the runs that have not ended. */
    synchronized List<String> unfinished() {
        return entries.entrySet().stream()
                .filter(entry ->
                        entry.getValue().run != null && !entry.getValue().run.isEnding())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Whether exactly the unfinished runs of the program are executed, and have read all their commands. */
    synchronized boolean isUpToDate() {
        return store.list().stream()
                        .filter(this::isOurs)
                        .allMatch(run -> entries.containsKey(run.summary().id()))
                && entries.values().stream()
                        .allMatch(entry -> entry.run != null
                                && entry.executes
                                && !entry.run.isEnding()
                                && entry.run.hasReadAllCommands());
    }

    synchronized boolean isEmpty() {
        return entries.isEmpty();
    }

    long token() {
        return services.token();
    }

    boolean hasCurrentToken() {
        return store.journal().version(Streams.DECIDER.of(program)) == token();
    }

    Transaction fenced() {
        return new Transaction().expect(Streams.DECIDER.of(program), token());
    }

    void stopHosts() {
        services.hosts().stop();
    }

    /** Leaves runs and hosts to the next decider. Completes when the last events are written. */
    synchronized CompletableFuture<Void> abandon() {
        abandoned = true;
        services.hosts().detach();
        services.pools().close();
        return CompletableFuture.allOf(entries.values().stream()
                .map(entry -> entry.run)
                .filter(Objects::nonNull)
                .map(LiveRun::abandon)
                .toArray(CompletableFuture<?>[]::new));
    }
}
