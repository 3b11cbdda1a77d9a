package io.mobula.run;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Tracer;
import io.mobula.run.exec.IdleWatch;
import io.mobula.run.exec.LiveRun;
import io.mobula.run.exec.PoolStore;
import io.mobula.run.exec.Pools;
import io.mobula.run.exec.PreviewNotes;
import io.mobula.run.exec.Replay;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.Services;
import io.mobula.run.exec.StepSearch;
import io.mobula.run.exec.Timers;
import io.mobula.run.host.Hosts;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Replays a copied run with the real engine. Each thread stops at its first step that has no recorded end. */
public final class DryRun extends IdleWatch {
    /**
     * A recorded step, and the step that the program has at its path.
     *
     * @param change says how their code and values differ
     */
    public record Match(StepHistory recorded, RunEvent.Step expected, Optional<String> change) {}

    /**
     * The findings of a dry run.
     *
     * @param reached the recorded steps that the program reached, in the order of their starts
     * @param added the paths of the new steps at which it stopped
     * @param ending empty if it stopped before its end
     * @param notes are empty, unless it is a {@linkplain #preview(Decider.Setup, RunCopy, Class, RunProgram) preview}
     */
    public record Outcome(
            Replay.Findings findings,
            List<Match> reached,
            List<String> added,
            Optional<Ending> ending,
            PreviewNotes notes) {}

    private final Queue<Match> reached = new ConcurrentLinkedQueue<>();
    private final RunCopy copy;

    private final boolean isBold;
    private final Optional<PreviewNotes> notes;
    private final Optional<StepSearch> search;
    private boolean hasUsedStandIns;

    private DryRun(RunCopy copy, boolean isBold, Optional<PreviewNotes> notes, Optional<StepSearch> search) {
        this.notes = notes;
        this.search = search;
        this.copy = copy;
        this.isBold = isBold;
    }

    /**
     * A {@linkplain #isBold bold} try comes second, because it may lead one turn of a loop to the steps of another.
     *
     * @param program must begin each execution with its original captured values
     */
    static Outcome of(Decider.Setup setup, RunCopy copy, Class<?> owner, RunProgram program) {
        return of(setup, owner, program, isBold -> new DryRun(copy, isBold, Optional.empty(), Optional.empty()));
    }

    /** Like {@link #of}, but at the present time, and past the tasks whose results are in the cache. */
    static Outcome preview(Decider.Setup setup, RunCopy copy, Class<?> owner, RunProgram program) {
        return of(
                setup,
                owner,
                program,
                isBold -> new DryRun(copy, isBold, Optional.of(new PreviewNotes()), Optional.empty()));
    }

    /** Like {@link #of}, with the run's own code. It offers each recorded task to the search. */
    static Outcome searching(Decider.Setup setup, RunCopy copy, Class<?> owner, StepSearch search) {
        var values = new Values(setup.storage(), owner.getClassLoader());
        RunProgram program = setup.programs().load(copy.commands().definition(), values);
        return of(setup, owner, program, isBold -> new DryRun(copy, isBold, Optional.empty(), Optional.of(search)));
    }

    private static Outcome of(
            Decider.Setup setup, Class<?> owner, RunProgram program, Function<Boolean, DryRun> withBoldness) {
        DryRun first = withBoldness.apply(false);
        Outcome outcome = first.execute(setup, owner, program);
        if (outcome.findings().stop().isEmpty() || !first.hasUsedStandIns) return outcome;
        Outcome second = withBoldness.apply(true).execute(setup, owner, program);
        return second.findings().stop().isEmpty() ? second : outcome;
    }

    private Outcome execute(Decider.Setup setup, Class<?> owner, RunProgram program) {
        // The copy begins again, also if the run is cancelling or has ended.
        RunSummary original = copy.summary();
        RunSummary summary = new RunSummary(
                original.identity(),
                original.program(),
                RunSummary.State.RUNNING,
                original.changedMillis(),
                "",
                original.version());
        var journal = new DryRunJournal(copy);
        var store = new RunStore(RecordJournal.ofPrivate(journal));
        // For a check the clock stays at the start of the run, so that no open timer is due.
        long nowMillis =
                notes.isPresent() ? setup.clock().millis() : summary.identity().startedMillis();
        var timers = new Timers(InstantSource.fixed(Instant.ofEpochMilli(nowMillis)), this);
        var hosts = new Hosts(setup.mobula(), setup.storage(), summary.program(), Journal.ABSENT);
        var pools = new Pools(new PoolStore(setup.storage(), summary.program(), Journal.ABSENT), timers, this);
        var services = new Services(setup.storage(), hosts, timers, pools, Journal.ABSENT, this, Tracer.OFF);
        var run = new LiveRun(services, store, new RunStore.Stored(summary, Journal.ABSENT));
        try {
            var _ = run.execute(_ -> owner, (_, _) -> program, (_, _) -> Replay.Findings.NONE);
            awaitIdle(() -> true);
            hasUsedStandIns = run.replay().hasUsedStandIns();
            List<Match> matches = reached.stream()
                    .sorted(Comparator.comparingLong(
                                    (Match match) -> match.recorded().firstMillis())
                            .thenComparing(match -> match.recorded().path()))
                    .toList();
            return new Outcome(
                    run.replay().findings(journal.ending()),
                    matches,
                    run.replay().added(),
                    journal.ending(),
                    notes.orElseGet(PreviewNotes::new));
        } finally {
            var _ = run.abandon();
        }
    }

    /** An ended run can continue only by a retry. */
    @Override
    public boolean keepsResultsOfChangedCode() {
        return copy.summary().state().hasEnded();
    }

    @Override
    public boolean isBold() {
        return isBold;
    }

    @Override
    public boolean isDryRun() {
        return true;
    }

    @Override
    public Optional<PreviewNotes> preview() {
        return notes;
    }

    @Override
    public Optional<StepSearch> search() {
        return search;
    }

    @Override
    public boolean mayBegin(RunSummary.Identity run, String path) {

        return false;
    }

    @Override
    public void reachedRecordedStep(StepHistory recorded, RunEvent.Step expected, Optional<String> change) {
        reached.add(new Match(recorded, expected, change));
    }
}
