package io.mobula.tune.state;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunData;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.reads.SavedWork;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkFiles;
import io.mobula.tune.Result;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.request.RequestSlots;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.setup.SweepSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Saves the progress of a sweep with {@link Tuner#resume}. Only for the thread of the sweep. */
public final class SweepJournal<C, M> {
    /** Small checkpoints lie within their transaction, whose size is limited. */
    static final int CHECKPOINTS_PER_WRITE = 64;

    private static final int DELETES_PER_WRITE = 1_000;

    private final SweepSetup<C, M> setup;
    private final RunLease lease;
    private final Values values;
    private final ConfigFacts<C> configFacts;
    private final TrialRecords<C, M> records;
    private final Map<Integer, Checkpoint> newCheckpoints = new HashMap<>();
    private final List<Integer> droppedCheckpoints = new ArrayList<>();
    private final Proposals<C, M> proposals;

    /** The trials whose configuration must be stored. */
    private final Set<Integer> newConfigs = new TreeSet<>();

    /** The status that each trial had when the earlier process last wrote it. */
    private final List<TrialStatus> savedStatus;

    /** The further parts of the next write. */
    private final List<Consumer<Transaction>> extras = new ArrayList<>();

    private final int start;
    /** Empty if the present start has no fingerprint. */
    private final Optional<String> slotOfFiles;

    private WorkFiles workFiles;
    private boolean hasNewFiles;
    private Trials written;

    /** Continues from a history that {@link #begin} has brought up to date. */
    public SweepJournal(SweepSetup<C, M> setup, RunLease lease, SweepHistory<C, M> history, Proposals<C, M> proposals) {
        this.proposals = proposals;

        this.setup = setup;
        this.lease = lease;
        this.start = history.starts;
        this.values = history.values;
        this.slotOfFiles = history.lastWork().map(_ -> SweepHistory.FILES + (history.works.size() - 1));
        this.workFiles = history.lastWork().map(SavedWork::files).orElse(WorkFiles.NONE);
        this.configFacts = new ConfigFacts<>(setup.mobula(), setup.options());
        Map<Integer, Checkpoint> checkpoints = history.loadCheckpoints();
        List<TrialState> started = new ArrayList<>();
        for (SavedTrial<M> trial : history.started()) {
            Checkpoint checkpoint = checkpoints.get(started.size());
            started.add(trial.state(checkpoint == null ? 0 : checkpoint.iteration()));
        }
        SweepState state = SweepState.resumed(
                setup.rules(proposals),
                started,
                setup.options().isAsked ? started.size() : proposals.size(),
                System.nanoTime() - history.elapsed().toNanos());
        this.savedStatus =
                history.started().stream().map(trial -> trial.savedStatus).toList();
        this.written = state.trials();
        this.records = new TrialRecords<>(setup.options(), proposals, state);
        records.resume(history.started(), checkpoints);
        droppedCheckpoints.addAll(records.dropCheckpoints());
    }

    /**
     * Records that the sweep continues, and brings the history up to date.
     *
     * @param work the fingerprint of the trainable; empty if it is that of the last start
     */
    public static <C, M> void begin(
            SweepSetup<C, M> setup,
            RunLease lease,
            SweepHistory<C, M> history,
            Continuation<C, M> how,
            Optional<SavedWork> work) {
        Set<Integer> named = Set.copyOf(how.afresh() ? how.reused().values() : how.again());
        deleteCheckpoints(
                setup,
                lease,
                history.checkpointed().stream()
                        .filter(trial -> how.afresh() != named.contains(trial))
                        .toList());
        var change = new Transaction();
        RunData data = lease.data();
        data.remove(change, SweepHistory.REACHED_LIMITS);
        data.remove(change, SweepHistory.GIVEN_UP);
        data.append(
                change,
                new SweepEntry.Begun(
                        history.definition, how.proposals().planned(), how.afresh(), work.map(SavedWork::facts)));
        if (work.isPresent())
            data.put(
                    change,
                    SweepHistory.FILES + history.works.size(),
                    work.get().files());
        if (!how.again().isEmpty()) data.append(change, new SweepEntry.Retried(how.again()));
        if (!how.reused().isEmpty()) {
            if (how.proposals().mustBeStored())
                data.append(
                        change,
                        configured(
                                setup.options(),
                                IntStream.rangeClosed(0, how.reused().lastKey())
                                        .boxed()
                                        .toList(),
                                how.proposals()));
            data.append(change, new SweepEntry.Reused(how.reused()));
            moveCheckpoints(change, history, how.reused());
        }
        write(setup, lease, change);
        if (how.afresh() || !how.again().isEmpty()) deleteSlots(setup, lease, new TrialFiles(data).unused());
        history.refresh();
    }

    private static void moveCheckpoints(Transaction change, SweepHistory<?, ?> history, Map<Integer, Integer> reused) {
        Set<Integer> checkpointed = Set.copyOf(history.checkpointed());
        var moved = new TreeMap<Integer, RunData.Checkpoint>();
        reused.forEach((trial, earlier) -> {
            if (trial.equals(earlier) || !checkpointed.contains(earlier)) return;
            String slot = SweepHistory.CHECKPOINT + earlier;
            moved.put(trial, history.data.get(slot, RunData.Checkpoint.class).orElseThrow());
            history.data.remove(change, slot);
        });
        moved.forEach((trial, checkpoint) -> history.data.put(change, SweepHistory.CHECKPOINT + trial, checkpoint));
    }

    public static void write(SweepSetup<?, ?> setup, RunLease lease, Transaction change) {
        if (!lease.write(change))
            throw setup.lost("its session was closed, or another program has resumed or deleted it", null);
    }

    public TrialRecords<C, M> records() {
        return records;
    }

    public RunLease lease() {
        return lease;
    }

    /** Notes a checkpoint that is about to enter the records, so that it is saved together with its report. */
    public void addCheckpoint(int trial, Checkpoint checkpoint) {
        // The names of one folder's parts may fill a third of a transaction.
        boolean hasFolder = newCheckpoints.values().stream().anyMatch(other -> other.value() instanceof SavedFolder);
        if (hasFolder || newCheckpoints.size() >= CHECKPOINTS_PER_WRITE) flush();
        newCheckpoints.put(trial, checkpoint);
    }

    /** Saves the files that one request of a task has brought. Their names may fill a third of a transaction. */
    public void writeFiles(int trial, int run, int request, SavedFolder files) {
        Value value = FolderParts.keptWith(values.save(files, "the files of " + records.id(trial)), files);
        var change = new Transaction();
        lease.data().put(change, TrialFiles.slot(start, trial, run, request), new RunData.OneValue(value));
        write(setup, lease, change);
    }

    /** Notes the files that a task has used. */
    public void addSeen(SeenFiles seen) {
        WorkFiles before = workFiles;
        workFiles = before.and(seen);
        if (hasNewFiles || slotOfFiles.isEmpty() || workFiles.equals(before)) return;
        hasNewFiles = true;
        addToNextWrite(change -> lease.data().put(change, slotOfFiles.get(), workFiles));
    }

    /** Notes that a trial has got another configuration. */
    public void addConfig(int trial) {
        newConfigs.add(trial);
    }

    /** Notes a configuration that the user has added. */
    public void addTrial(int trial, C config) {
        Options<C, M> options = setup.options();
        Optional<Value> fixed =
                options.space.isOpen() ? Optional.of(values.save(config, "an added configuration")) : Optional.empty();
        var entry = new SweepEntry.Added(
                trial, new SweepEntry.Config(options.access.valuesOf(options.space, config)), fixed);
        addToNextWrite(change -> lease.data().append(change, entry));
    }

    public void addParameter(int trial, Parameter parameter) {
        var entry = new SweepEntry.Suggested(trial, values.save(parameter, "a parameter of " + records.id(trial)));
        addToNextWrite(change -> lease.data().append(change, entry));
    }

    /** Notes why the sweep gives up. */
    public void addGivenUp(String why) {
        var reason = new RunData.OneValue(values.save(why, "the failure of sweep " + setup.name()));
        addToNextWrite(change -> lease.data().put(change, SweepHistory.GIVEN_UP, reason));
    }

    public void addToNextWrite(Consumer<Transaction> part) {
        extras.add(part);
    }

    public RequestSlots requests() {
        return new RequestSlots(lease.data(), values);
    }

    public void dropCheckpoints(List<Integer> trials) {
        trials.forEach(newCheckpoints::remove);
        droppedCheckpoints.addAll(trials);
    }

    /** The phase in which a trial continues with a task of an earlier process; empty if the trial was done with it. */
    public Optional<Phase> phaseWith(int trial, int run, boolean isEnding, long nowNanos) {
        if (trial >= savedStatus.size() || written.get(trial).run() != run) return Optional.empty();
        return switch (savedStatus.get(trial)) {
            case WAITING -> Optional.of(new Phase.Starting());
            case RUNNING -> Optional.of(new Phase.Running(nowNanos));
            case PAUSED -> isEnding ? Optional.empty() : Optional.of(new Phase.Ready(Phase.WaitMode.HELD));
            case RETRYING, COMPLETED, STOPPED, DIVERGED, SILENT, FAILED, LOST, TIMED_OUT, CANCELLED -> Optional.empty();
        };
    }

    /** Returns when all changes are on disk. */
    public void flush() {
        SweepState state = records.state();
        List<SweepEntry.Change> changes = new ArrayList<>();
        Map<Integer, StoredFingerprint> configs = new TreeMap<>();
        for (int trial : state.trials().changedSince(written)) {
            if (state.trials().get(trial).run() == 0) continue;
            changes.add(change(trial, state.trials().get(trial)));
            SweepEntry.Change last = changes.getLast();
            boolean isFirstResult = written.getOrFresh(trial).scores().size() == 0
                    && (!last.reports().isEmpty() || last.status().hasEnded());
            if (isFirstResult || newConfigs.contains(trial)) configs.put(trial, configFacts.of(records.config(trial)));
            if (proposals.mustBeStored() && written.getOrFresh(trial).run() == 0) newConfigs.add(trial);
        }
        if (!changes.isEmpty() || !newCheckpoints.isEmpty() || !extras.isEmpty()) {
            var change = new Transaction();
            if (!newConfigs.isEmpty()) lease.data().append(change, configured(setup.options(), newConfigs, proposals));
            newCheckpoints.forEach((trial, checkpoint) -> {
                Value value = values.save(checkpoint.value(), "the checkpoint of " + records.id(trial));
                if (checkpoint.value() instanceof SavedFolder folder) value = FolderParts.keptWith(value, folder);
                lease.data()
                        .put(
                                change,
                                SweepHistory.CHECKPOINT + trial,
                                new RunData.Checkpoint(checkpoint.iteration(), value));
            });
            Duration elapsed =
                    Duration.ofNanos(System.nanoTime() - state.openedNanos().orElseThrow());

            lease.data().append(change, new SweepEntry.Progressed(elapsed, changes, configs));
            extras.forEach(part -> part.accept(change));
            write(setup, lease, change);
        }
        written = state.trials();
        newConfigs.clear();
        extras.clear();
        hasNewFiles = false;
        newCheckpoints.clear();
        deleteCheckpoints(setup, lease, droppedCheckpoints);
        droppedCheckpoints.clear();
    }

    /** Records that the goal, the patience or a budget has ended the sweep. */
    public void recordReachedLimit() {
        Value limits = values.save(SweepDefinition.limits(setup.options()), "the limits of sweep " + setup.name());
        var change = new Transaction();
        lease.data().put(change, SweepHistory.REACHED_LIMITS, new RunData.OneValue(limits));
        write(setup, lease, change);
    }

    private static <C> SweepEntry configured(
            Options<C, ?> options, Collection<Integer> trials, Proposals<C, ?> proposals) {
        Map<Integer, SweepEntry.Config> all = new LinkedHashMap<>();
        for (int trial : trials)
            all.put(trial, new SweepEntry.Config(options.access.valuesOf(options.space, proposals.config(trial))));
        return new SweepEntry.Configured(all);
    }

    private SweepEntry.Change change(int trial, TrialState state) {
        Result<C, M> result = records.result(trial);
        List<SweepEntry.Report> reports = new ArrayList<>();
        for (int i = written.getOrFresh(trial).scores().size();
                i < state.scores().size();
                i++)
            reports.add(new SweepEntry.Report(
                    state.scores().at(i + 1), values.save(result.reports().get(i), "the metrics of " + result.id())));
        var counts = new SweepEntry.Counts(state.run(), state.failures(), state.losses(), state.rung());
        return new SweepEntry.Change(
                trial, result.status(), result.cause(), counts, result.computed(), result.nodes(), reports);
    }

    private static void deleteCheckpoints(SweepSetup<?, ?> setup, RunLease lease, List<Integer> trials) {
        deleteSlots(
                setup,
                lease,
                trials.stream().map(trial -> SweepHistory.CHECKPOINT + trial).toList());
    }

    private static void deleteSlots(SweepSetup<?, ?> setup, RunLease lease, List<String> slots) {
        for (int from = 0; from < slots.size(); from += DELETES_PER_WRITE) {
            var change = new Transaction();
            for (String slot : slots.subList(from, Math.min(slots.size(), from + DELETES_PER_WRITE)))
                lease.data().remove(change, slot);
            write(setup, lease, change);
        }
    }
}
