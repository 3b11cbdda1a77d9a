package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ShellWords;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Value;
import io.mobula.run.record.DryStart;
import io.mobula.tune.exec.FoundSweep;
import io.mobula.tune.exec.LocalSweep;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.PreparedTrainable;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Continuation;
import io.mobula.tune.state.SweepChanges;
import io.mobula.tune.state.SweepHistory;
import io.mobula.tune.state.SweepJournal;
import io.mobula.tune.view.WatchedSweep;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.library.ChosenChange;
import io.mobula.workflow.library.DetachedRuns;
import io.mobula.workflow.library.FoundRun;
import io.mobula.workflow.library.NamedRun;
import io.mobula.workflow.library.WorkFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, resumes and finds the saved sweep of one name. */
final class SavedSweeps<C, M> {
    private static final int MAX_SHOWN_REASONS = 4;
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
        history.refresh();
        if (options.ifChanged != IfChanged.KEEP) {
            var changes = new SweepChanges<>(mobula, history, Optional.empty());
            if (!changes.isEmpty())
                throw history.changed("was saved with other choices: " + describe(changes), "Undo the change");
        }
        return history.trials() > 0 ? Optional.of(new FoundSweep<>(run, history, options)) : Optional.empty();
    }

    List<String> changes(Trainable<C, M> trainable) {
        Optional<FoundRun> saved = named().find();
        return saved.map(run -> read(run.data()))
                .map(history -> new SweepChanges<>(
                        mobula,
                        history,
                        Optional.of(WorkFacts.of(mobula, trainable, Trainable.class)
                                .against(saved)
                                .after(history.lastWork()))))
                .map(SweepChanges::lines)
                .orElse(List.of());
    }

    private NamedRun named() {
        return options.detached ? shared : shared.inCurrentStep();
    }

    /** Runs the sweep in this process, or has the cluster run it if it is detached. */
    WatchedSweep<C, M> start(SweepSetup<C, M> given) {
        if (options.detached) RunStorage.of(mobula).checkStatics("Sweep " + name, given.trainable());
        NamedRun named = named().continuingEarlier(options.resumesEarlier ? IfChanged.REPEAT : options.ifChanged);
        WorkFacts facts = WorkFacts.of(mobula, given.trainable(), Trainable.class);
        Optional<FoundRun> run = named.find();
        WorkFacts trainable = facts.against(run);
        if (DryStart.isOn()) run.ifPresent(found -> endDryStartIfChanged(found, trainable));
        // The checks come before the claim, so that a refused program changes nothing.
        Optional<Decision<C, M>> known = run.map(found -> decide(found, read(found.data()), trainable));
        if (known.isPresent() && !known.get().asksForMore()) {
            SweepHistory<C, M> history = known.get().history;
            if (options.detached && run.get().runsDetached()) {
                WatchedSweep<C, M> watched = watch(run.get(), known.get());
                if (DryStart.isOn())
                    throw DryStart.end(List.of("Sweep " + name + " is running, and would be watched."));
                return watched;
            }
            // A claim would end the run a second time, and so repeat its triggers and notifications.
            if (run.get().whenFound().state() == State.SUCCEEDED && history.isComplete()) {
                announce(history, given);
                return new FoundSweep<>(run.get(), history, options);
            }
        }
        int trials = known.map(decision -> decision.how.proposals())
                .orElseGet(() -> new Proposals<>(options, Proposals.Saved.none()))
                .planned();
        if (DryStart.isOn()) throw DryStart.end(List.of(previewOfUnchanged(known.map(Decision::history), trials)));
        boolean isNew = known.filter(decision -> !decision.history.started().isEmpty() && decision.how.keepsTrials())
                .isEmpty();
        SweepSetup<C, M> setup =
                given.prepared(isNew ? PreparedTrainable.Start.NEW : PreparedTrainable.Start.CONTINUED);
        Value plan = options.detached
                ? new Value(RunStorage.of(mobula).save(SearchPlan.of(setup, trials), "sweep " + name), false)
                : Value.NOTHING;
        return named.claim(this::busy, lease -> {
            FoundRun own = named.find().orElseThrow(() -> setup.lost("it was deleted", null));
            SweepHistory<C, M> history = known.map(Decision::history)
                    .filter(found -> found.data.equals(lease.data()))
                    .orElseGet(() -> read(lease.data()));
            Decision<C, M> decision = decide(own, history, trainable);
            SweepJournal.begin(setup, lease, history, decision.how, Optional.of(decision.trainable.toSave()));
            decision.news.ifPresent(this::print);
            if (!history.started().isEmpty()) announce(history, given);
            if (!options.detached)
                return LocalSweep.resume(
                        setup, lease, history, decision.how.proposals(), HostedTrials.orOwned(setup, lease));
            DetachedRuns.handOver(
                    mobula, lease, plan, new DetachedSweep(name), change -> SweepJournal.write(setup, lease, change));
            return new FoundSweep<>(own, history, options);
        });
    }

    private void endDryStartIfChanged(FoundRun run, WorkFacts trainable) {
        SweepHistory<C, M> history = read(run.data());
        var changes = new SweepChanges<>(mobula, history, Optional.of(trainable.after(history.lastWork())));
        if (changes.isEmpty()) return;
        IfChanged choice = ChosenChange.orElse(run, options.ifChanged);
        if (choice == IfChanged.KEEP && changes.otherSettings().isPresent()) choice = IfChanged.STOP;
        var lines = new ArrayList<String>();
        lines.add(ChosenChange.preview("Sweep " + name, choice, "SWEEP_CHANGED", changes.extent()));
        changes.lines().forEach(line -> lines.add("  " + line));
        throw DryStart.end(lines);
    }

    private String previewOfUnchanged(Optional<SweepHistory<C, M>> saved, int trials) {
        if (saved.isEmpty())
            return "Sweep " + name + " would run all its trials: "
                    + named().findEarlier().map(SavedSweeps::whyNew).orElse("nothing is saved under this name.");
        long kept = finished(saved.get()) - saved.get().toRetry().size();
        return "Sweep " + name + " has not changed. It would keep " + kept + " finished trials, and run up to "
                + Math.max(0, trials - kept) + ".";
    }

    private static String whyNew(FoundRun earlier) {
        return "--from starts a new sweep. To keep the unaffected trials of %s, retry with `--from %s --if-changed repeat`."
                .formatted(
                        earlier.id(),
                        ShellWords.quoteIfNeeded(StepContext.current().path()));
    }

    private static long finished(SweepHistory<?, ?> history) {
        return history.started().stream()
                .filter(trial -> trial.last.status().hasEnded())
                .count();
    }

    /** @param news says what is repeated for a change */
    private record Decision<C, M>(
            SweepHistory<C, M> history, WorkFacts trainable, Continuation<C, M> how, Optional<String> news) {
        boolean asksForMore() {
            return news.isPresent()
                    || history.trials() != how.proposals().planned()
                    || !history.toRetry().isEmpty();
        }
    }

    /** Throws {@code SWEEP_CHANGED} if the sweep has changed, and the user's choice does not cover that. */
    private Decision<C, M> decide(FoundRun run, SweepHistory<C, M> history, WorkFacts given) {
        history.read();
        WorkFacts trainable = given.after(history.lastWork());
        var changes = new SweepChanges<>(mobula, history, Optional.of(trainable));
        IfChanged choice = ChosenChange.orElse(run, options.ifChanged);
        if (changes.isEmpty()
                || (choice == IfChanged.KEEP && changes.otherSettings().isEmpty()))
            return new Decision<>(history, trainable, history.continuation(), Optional.empty());
        if (choice == IfChanged.REPEAT)
            return new Decision<>(
                    history,
                    trainable,
                    changes.repetition(),
                    Optional.of("discards " + changes.extent() + ": " + describe(changes)));
        String repeat = "To discard and repeat these " + changes.extent() + ", use "
                + ChosenChange.spelling(run, IfChanged.REPEAT);
        String keep = changes.otherSettings().isPresent()
                ? "They cannot be kept with other settings"
                : "To rank them together with new ones, use " + ChosenChange.spelling(run, IfChanged.KEEP);
        throw history.changed(
                "has changed since it was saved: " + describe(changes),
                repeat + ". " + keep + ". Or undo the change, or use another name");
    }

    private static String describe(SweepChanges<?, ?> changes) {
        List<String> lines = changes.lines();
        int shown = Math.min(lines.size(), MAX_SHOWN_REASONS);
        return String.join("; ", lines.subList(0, shown))
                + (shown < lines.size() ? "; and " + (lines.size() - shown) + " more reasons" : "");
    }

    /** The cluster runs the trainable of an earlier program, so that must be the same even if no trial has reported. */
    private WatchedSweep<C, M> watch(FoundRun run, Decision<C, M> known) {
        List<String> differences =
                known.history.lastWork().map(known.trainable::differencesFrom).orElse(List.of());
        if (differences.isEmpty() || options.ifChanged == IfChanged.KEEP)
            return new FoundSweep<>(run, known.history, options);
        throw known.history.changed(
                "is running with another trainable: " + WorkFacts.sentence(differences),
                "Watch it with find(…), or stop it with `mobula runs cancel " + run.id() + "`");
    }

    private void announce(SweepHistory<C, M> history, SweepSetup<C, M> setup) {
        long finished = finished(history);
        String id = history.data.id();
        String news =
                "continues run " + id + ", in which " + finished + " of " + history.total() + " trials have finished";
        int failed = history.failed().size();
        String retry = "retryFailed()";
        if (StepContext.find().isPresent()) retry = "`retry-failed: true` or " + retry;
        else if (setup.trainable() instanceof PreparedTrainable) retry = "retry_failed=True or " + retry;
        if (failed > 0) news += "; " + failed + " failed, which " + retry + " would run again";
        if (finished == history.total()) news += ". To start over: mobula runs delete " + id;
        print(news);
    }

    private void print(String news) {
        if (options.display == Display.NONE) LOG.info("Sweep {}: {}", name, news);
        else System.out.println(name + ": " + news);
    }

    private SweepHistory<C, M> read(RunData data) {
        var history = new SweepHistory<>(name, data, options);
        history.read();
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
