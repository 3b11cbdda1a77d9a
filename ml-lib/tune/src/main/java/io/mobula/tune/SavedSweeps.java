package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Value;
import io.mobula.tune.exec.FoundSweep;
import io.mobula.tune.exec.LocalSweep;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.PreparedTrainable;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.SweepHistory;
import io.mobula.tune.state.SweepJournal;
import io.mobula.tune.view.WatchedSweep;
import io.mobula.workflow.library.DetachedRuns;
import io.mobula.workflow.library.FoundRun;
import io.mobula.workflow.library.NamedRun;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, resumes and finds the saved sweep of one name. */
final class SavedSweeps<C, M> {
    private static final Logger LOG = LoggerFactory.getLogger(SavedSweeps.class);

    private final Mobula mobula;
    private final String name;
    private final Options<C, M> options;
    private final NamedRun shared;

    SavedSweeps(Mobula mobula, String name, Options<C, M> options) {
        this.mobula = mobula;
        this.name = name;
        this.options = options;
        this.shared = NamedRun.shared(mobula, SweepProgress.KIND, name);
    }

    Optional<Sweep<C, M>> find() {
        return shared.find().flatMap(this::view);
    }

    Optional<Sweep<C, M>> findIn(String parent) {
        return shared.findIn(parent).flatMap(this::view);
    }

    private Optional<Sweep<C, M>> view(FoundRun run) {
        SweepHistory<C, M> history = read(run.data());
        return history.trials() > 0 ? Optional.of(new FoundSweep<>(run, history, options)) : Optional.empty();
    }

    /** Runs the sweep in this process, or has the cluster run it if it is detached. */
    WatchedSweep<C, M> start(SweepSetup<C, M> given) {
        NamedRun named = options.detached ? shared : shared.inCurrentStep();
        Optional<FoundRun> run = named.find();
        // The checks come before the claim, so that a refused program changes nothing.
        Optional<SweepHistory<C, M>> known = run.map(found -> read(found.data()));
        int trials = known.map(SweepHistory::proposals)
                .orElseGet(() -> new Proposals<>(options, Proposals.Saved.none()))
                .planned();
        boolean asksForMore = known.isEmpty()
                || known.get().trials() != trials
                || !known.get().toRetry().isEmpty();
        if (options.detached && !asksForMore && run.get().runsDetached())
            return new FoundSweep<>(run.get(), known.get(), options);
        // A claim would end the run a second time, and so repeat its triggers and notifications.
        if (!asksForMore
                && run.get().whenFound().state() == State.SUCCEEDED
                && known.get().isComplete()) {
            announce(known.get());
            return new FoundSweep<>(run.get(), known.get(), options);
        }
        boolean isNew = known.filter(history -> !history.started().isEmpty()).isEmpty();
        SweepSetup<C, M> setup =
                given.prepared(isNew ? PreparedTrainable.Start.NEW : PreparedTrainable.Start.CONTINUED);
        Value plan = options.detached
                ? new Value(RunStorage.of(mobula).save(SearchPlan.of(setup, trials), "sweep " + name), false)
                : Value.NOTHING;
        return named.claim(this::busy, lease -> {
            SweepHistory<C, M> history =
                    known.filter(found -> found.data.equals(lease.data())).orElseGet(() -> read(lease.data()));
            Proposals<C, M> proposals = SweepJournal.begin(setup, lease, history);
            if (!history.started().isEmpty()) announce(history);
            if (!options.detached)
                return LocalSweep.resume(setup, lease, history, proposals, HostedTrials.orOwned(setup, lease));
            FoundRun own = named.find().orElseThrow(() -> setup.lost("it was deleted", null));
            DetachedRuns.handOver(
                    mobula, lease, plan, new DetachedSweep(name), change -> SweepJournal.write(setup, lease, change));
            return new FoundSweep<>(own, history, options);
        });
    }

    private void announce(SweepHistory<C, M> history) {
        long finished = history.started().stream()
                .filter(trial -> trial.last.status().hasEnded())
                .count();
        String id = history.data.id();
        String news =
                "continues run " + id + ", in which " + finished + " of " + history.trials() + " trials have finished";
        int failed = history.failed().size();
        if (failed > 0) news += "; " + failed + " failed, which retryFailed() would run again";
        if (finished == history.trials()) news += ". To start over: mobula runs delete " + id;
        if (options.display == Display.NONE) LOG.info("Sweep {}: {}", name, news);
        else System.out.println(name + ": " + news);
    }

    private SweepHistory<C, M> read(RunData data) {
        var history = new SweepHistory<>(name, data, options);
        history.refresh();
        return history;
    }

    private SweepException busy(String id) {
        return new SweepException(
                SweepException.Code.SWEEP_BUSY,
                name,
                "is already running. Read it with find(…), wait for its end, or stop it with `mobula runs cancel " + id
                        + "`",
                null);
    }
}
