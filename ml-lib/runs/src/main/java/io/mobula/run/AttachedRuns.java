package io.mobula.run;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.Unlisted;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunStore.Stored;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs that a library executes in the user's program, without a decider, such as sweeps with {@code resume()}.
 *
 * <p>In place of a decider's program, the summary of such a run names its holder: an embedded session or, on a cluster,
 * an actor that ends with the program's job. A run whose holder is gone is paused, and any program may claim it.
 *
 * <p>A run that belongs to a step of a workflow has no holder. It counts as executed while the step's run does, unless
 * the step was cancelled. Each attempt of the step takes it over at once.
 *
 * <p>The sweep of a step that is the whole workflow gets no run of its own. Its data lies in the workflow's run.
 */
public final class AttachedRuns {
    /** Precedes the holder in a summary. No decider's program has a dot in its name. */
    static final String PREFIX = "attached.";

    /** Precedes the name of the executing process, which ends the name of a holder. */
    static final char BEFORE_PROCESS = '@';

    private static final Duration DEFAULT_DRIVER_GRACE = Duration.ofSeconds(8);

    /** The time that a slow cluster may need beyond {@code driver.grace} to end a killed program's actors. */
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(12);

    private static final long POLL_MILLIS = 200;
    private static final Logger LOG = LoggerFactory.getLogger(AttachedRuns.class);

    /** The actor whose name exists for as long as a program on a cluster holds a run. */
    @Unlisted
    static final class Holder {}

    private final Mobula mobula;
    private final RunStorage storage;
    private final RunStore store;

    public AttachedRuns(Mobula mobula, RunStorage storage) {
        this.mobula = mobula;
        this.storage = storage;
        this.store = new RunStore(RecordJournal.of(storage));
    }

    public static boolean isAttached(RunSummary run) {
        return run.program().startsWith(PREFIX);
    }

    /** The id of the run whose step has started this attached run; empty for all other runs. */
    public static Optional<String> parent(RunSummary run) {
        int slash = run.identity().key().indexOf('/');
        return isAttached(run) && slash > 0 ? Optional.of(run.identity().key().substring(0, slash)) : Optional.empty();
    }

    /** Whether it is the run of a workflow, and not one that a library has made for a sweep or a training run. */
    public static boolean isOfWorkflow(RunSummary run) {
        return !isAttached(run) && !SavedName.isShared(run.identity());
    }

    /** The kind of progress that a run can have: {@code train}, or else {@code sweep}. */
    public static String progressKind(RunSummary run) {
        return !isOfWorkflow(run) && run.identity().workflow().startsWith("train.") ? "train" : "sweep";
    }

    /** Whether the run is a sweep, or a workflow whose only step has begun one. */
    public static boolean hasSweep(RecordJournal journal, RunSummary run) {
        return isOfWorkflow(run)
                ? ProgressHeader.find(journal, run.id()).isPresent()
                : progressKind(run).equals("sweep");
    }

    public RunStore store() {
        return store;
    }

    /** The one run of this name, which a decider may have taken over. */
    public Optional<Stored> find(SavedName name) {
        return find(name, store.journal().header(name.stream(), RunId.class));
    }

    private Optional<Stored> find(SavedName name, Header<RunId> link) {
        return namedBy(link)
                .or(() -> name.step().filter(SavedName.Step::isWholeRun).flatMap(step -> findChild(name, step.run())));
    }

    /** The newest run of this name that a step of the parent run has started. */
    public Optional<Stored> findChild(SavedName name, String parent) {
        return linked(name.streamsIn(parent))
                .max(Comparator.comparingLong(run -> run.summary().identity().number()));
    }

    /** The runs that have the sweeps and training runs of a run's steps. The run itself may be one of them. */
    public List<Stored> children(String parent) {
        return linked(Streams.children(parent))
                .filter(run -> isAttached(run.summary()) || run.summary().id().equals(parent))
                .distinct()
                .toList();
    }

    private Stream<Stored> linked(String streamPrefix) {
        return store.journal().headers(streamPrefix, RunId.class).stream().flatMap(link -> namedBy(link).stream());
    }

    /** Gives a run another name. Does nothing if no run has the old name, or one has the new name. */
    public void rename(SavedName old, SavedName wanted) {
        while (true) {
            Header<RunId> from = store.journal().header(old.stream(), RunId.class);
            Header<RunId> to = store.journal().header(wanted.stream(), RunId.class);
            if (from.value().isEmpty() || namedBy(to).isPresent()) return;
            var change = new Transaction();
            from.expect(change);
            to.replace(change, from.value().get());
            if (store.journal().commit(change.delete(old.stream())).isPresent()) return;
        }
    }

    private Optional<Stored> namedBy(Header<RunId> link) {
        return link.value().flatMap(run -> store.find(run.id()));
    }

    /** Deletes the runs whose parent run is gone. They remain if a process dies while it deletes the parent. */
    static void deleteOrphans(RunStore store, List<Stored> runs) {
        for (Stored run : runs)
            if (parent(run.summary()).filter(id -> store.find(id).isEmpty()).isPresent()) store.delete(run);
    }

    /** Whether a program or a decider executes the run. */
    public boolean isExecuted(RunSummary run) {
        if (run.state().hasEnded()) return false;
        if (!isAttached(run)) return true;
        if (UnsavedRuns.isUnsaved(run))
            return process(run, storage)
                    .filter(process -> !storage.hasEnded(process))
                    .isPresent();
        Optional<String> parent = parent(run);
        if (parent.isPresent()) return run.state() != State.PAUSED && isLive(parent.get());
        String holder = run.program().substring(PREFIX.length());
        if (holder.isEmpty()) return false;
        return storage.isEmbedded()
                ? storage.isOpen(holder)
                : mobula.withNamespace("default").find(Holder.class, holder).isPresent();
    }

    /** The {@link RunStorage#process} that has taken the run. Empty if the run has no holder, or that does not name one. */
    static Optional<String> process(RunSummary run, RunStorage storage) {
        if (!isAttached(run) || run.state().hasEnded()) return Optional.empty();
        String holder = run.program().substring(PREFIX.length());
        int at = holder.indexOf(BEFORE_PROCESS);
        if (at >= 0) return Optional.of(holder.substring(at + 1));
        return Optional.of(holder)
                .filter(_ -> storage.isEmbedded() && !holder.isEmpty() && !UnsavedRuns.isUnsaved(run));
    }

    private boolean isLive(String workflowRun) {
        return store.find(workflowRun)
                .map(Stored::summary)
                .filter(run -> !run.state().hasEnded() && (!storage.isEmbedded() || storage.isOpen(run.program())))
                .isPresent();
    }

    /**
     * Creates the run or takes it up, even after its end. Empty if a program or a decider executes it. The run of a step
     * keeps a pending cancel.
     */
    public Optional<RunLease> claim(SavedName name) {
        if (name.step().isPresent())
            return belongsInRunOfStep(name) ? Optional.of(claimRunOfStep(name)) : claim(name, "", () -> {});
        if (storage.isEmbedded()) return claim(name, storage.program(), () -> {});
        String holder = "run-holder-" + UUID.randomUUID() + BEFORE_PROCESS + storage.process();
        ActorHandle<Holder> actor = mobula.withNamespace("default")
                .actor()
                .name(holder)
                .maxRestarts(-1)
                .start(Holder::new);
        Optional<RunLease> lease = Optional.empty();
        try {
            lease = claim(name, holder, actor::kill);
            return lease;
        } finally {
            if (lease.isEmpty()) actor.kill();
        }
    }

    /** Gives the data of a run to the step that executes it for a decider. Earlier attempts can no longer write. */
    public RunLease claimForStep(String id) {
        var data = new RunData(storage, id);
        return RunLease.open(data, takeData(data, _ -> {}), () -> {}, Optional.empty(), RunLease.Place.DETACHED);
    }

    /** A sweep stays where it has begun, and a run has room for one. */
    private boolean belongsInRunOfStep(SavedName name) {
        SavedName.Step step = name.step().orElseThrow();
        return find(name)
                .map(known -> known.summary().id().equals(step.run()))
                .orElseGet(() -> step.isWholeRun()
                        && store.journal().version(new RunData(storage, step.run()).log()) == Journal.ABSENT);
    }

    private RunLease claimRunOfStep(SavedName name) {
        var data = new RunData(storage, name.step().orElseThrow().run());
        long version = takeData(data, change -> {
            RecordJournal.setHeader(change, name.stream(), new RunId(data.id()));
            data.remove(change, RunData.End.SLOT);
        });
        return RunLease.open(data, version, () -> {}, Optional.of(TaskContext.current()), RunLease.Place.IN_WORKFLOW);
    }

    /** Ends the earlier lease on the data of a decider's run, and returns the version with which the next one begins. */
    private long takeData(RunData data, Consumer<Transaction> more) {
        String id = data.id();
        while (true) {
            Stored run = store.find(id)
                    .filter(found -> !isAttached(found.summary()) && isExecuted(found.summary()))
                    .orElseThrow(() -> new IllegalStateException("Run " + id + " has ended before its step began"));
            Transaction change = run.ifUnchanged().setHeader(data.log(), new byte[0]);
            more.accept(change);
            OptionalLong version = store.journal().commit(change);
            if (version.isPresent()) return version.getAsLong();
        }
    }

    /** Asks the holder to stop, or ends a paused run. Returns false if the run has changed since it was read. */
    public boolean tryCancel(Stored run) {
        Transaction change = run.ifUnchanged();
        if (isExecuted(run.summary()))
            RunStore.setSummary(change, run.summary().in(State.CANCELLING, System.currentTimeMillis()));
        else release(change, run.summary(), State.CANCELLED, "");
        return store.journal().commit(change).isPresent();
    }

    /** Leaves a run without a holder, paused or ended. A run with a pending cancel is cancelled instead of paused. */
    static void release(Transaction change, RunSummary run, State wanted, String problem) {
        State state = wanted == State.PAUSED && run.state() == State.CANCELLING ? State.CANCELLED : wanted;
        var failure = state == State.CANCELLED ? Failure.cancelled("") : new Failure("", Failure.Reason.THREW, problem);
        String program = UnsavedRuns.isUnsaved(run) ? run.program() : PREFIX;
        RunSummary summary = run.heldBy(program, state, System.currentTimeMillis());
        Ending ending =
                state == State.SUCCEEDED ? new Ending.Succeeded(Value.NOTHING) : new Ending.Failed(failure, List.of());
        if (state.hasEnded()) RunStore.setEnded(change, summary, ending);
        else RunStore.setSummary(change, summary);
    }

    private Optional<RunLease> claim(SavedName name, String holder, Runnable endHolder) {
        Optional<TaskContext> step = name.step().map(_ -> TaskContext.current());
        while (true) {
            Header<RunId> link = store.journal().header(name.stream(), RunId.class);
            Optional<Stored> known = find(name, link);
            if (known.isPresent()
                    && name.step().isEmpty()
                    && !becomesFree(known.get().summary())) return Optional.empty();
            boolean isCancelling = known.isPresent() && known.get().summary().state() == State.CANCELLING;
            if (isCancelling && name.step().isEmpty()) {
                // The holder has died, so the cancel ends here. The claim then resumes a cancelled run.
                var _ = tryCancel(known.get());
                continue;
            }
            // The next attempt of a step carries out a cancel that the last one has missed.
            State state = isCancelling ? State.CANCELLING : State.RUNNING;
            long now = System.currentTimeMillis();
            Transaction change = known.map(Stored::ifUnchanged).orElseGet(Transaction::new);
            link.expect(change);
            RunSummary run = known.isPresent()
                    ? known.get().summary().heldBy(PREFIX + holder, state, now)
                    : new RunSummary(create(change, name, now), PREFIX + holder, State.RUNNING, now, "");
            known.map(Stored::summary)
                    .filter(lost -> process(lost, storage).isPresent())
                    .ifPresent(lost -> LostRuns.addEnd(change, lost, now));
            // A decider that takes the run over later must ignore its earlier steps and cancels.
            RunCommand command = known.isPresent()
                    ? new RunCommand.Restart(List.of(), List.of())
                    : new RunCommand.Start(Value.NOTHING, now);
            RecordJournal.append(change, Streams.COMMANDS.of(run.id()), command).delete(Streams.EVENTS.of(run.id()));
            RunStore.setSummary(change, run);
            var data = new RunData(storage, run.id());
            OptionalLong version = store.journal().commit(change.setHeader(data.log(), new byte[0]));
            if (version.isPresent())
                return Optional.of(RunLease.open(data, version.getAsLong(), endHolder, step, RunLease.Place.ATTACHED));
        }
    }

    private RunSummary.Identity create(Transaction change, SavedName name, long nowMillis) {
        Header<Counter> counter = store.journal().header(Streams.NUMBER.of(name.workflow()), Counter.class);
        var run = new RunSummary.Identity(name.workflow(), Counter.last(counter) + 1, name.key(), nowMillis);
        counter.replace(change, new Counter(run.number()));
        RecordJournal.setHeader(change, name.stream(), new RunId(run.id()));
        return run;
    }

    /** Whether nobody executes the run. On a cluster this waits for a holder that may be dead, unless it writes. */
    private boolean becomesFree(RunSummary run) {
        if (!isExecuted(run)) return true;
        if (storage.isEmbedded() || !isAttached(run)) return false;
        Duration wait = storage.driverGrace().orElse(DEFAULT_DRIVER_GRACE).plus(BEYOND_GRACE);
        LOG.warn("Another program holds run {}. Waiting up to {} s, in case it was killed", run.id(), wait.toSeconds());
        String log = new RunData(storage, run.id()).log();
        long version = store.journal().version(log);
        long endNanos = System.nanoTime() + wait.toNanos();
        while (System.nanoTime() - endNanos < 0 && store.journal().version(log) == version) {
            Threads.pause(POLL_MILLIS);
            if (!isExecuted(run)) return true;
        }
        return false;
    }
}
