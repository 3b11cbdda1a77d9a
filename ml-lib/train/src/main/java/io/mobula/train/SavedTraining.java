package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Value;
import io.mobula.run.record.DryStart;
import io.mobula.train.group.TrainSettings;
import io.mobula.train.progress.TrainProgress;
import io.mobula.train.saved.RunCheckpoints;
import io.mobula.train.saved.TrainJournal;
import io.mobula.train.saved.TrainLog;
import io.mobula.train.saved.TrainedWith;
import io.mobula.train.view.ProgressDisplay;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.library.ChosenChange;
import io.mobula.workflow.library.DetachedRuns;
import io.mobula.workflow.library.FoundRun;
import io.mobula.workflow.library.NamedRun;
import io.mobula.workflow.library.WorkFacts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of {@code fit} for a run that is saved in the journal. */
final class SavedTraining<R extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(SavedTraining.class);

    private final Mobula mobula;
    private final String name;
    private final TrainLoop<? extends R> loop;
    private final TrainSettings settings;
    private final NamedRun run;
    private final IfChanged ifChanged;
    private final WorkFacts facts;

    SavedTraining(
            Mobula mobula,
            String name,
            TrainLoop<? extends R> loop,
            TrainSettings settings,
            Trainer.Mode mode,
            IfChanged ifChanged) {
        if (settings.checkpoints().isPresent())
            throw new IllegalStateException(
                    "Training run " + name
                            + " has two places for its checkpoints. Remove checkpoints(…), or use only Checkpoints.in(folder).resume()");
        this.mobula = mobula;
        this.name = name;
        this.loop = loop;
        this.settings = settings;
        NamedRun shared = NamedRun.shared(mobula, TrainProgress.KIND, name);
        this.run = mode == Trainer.Mode.DETACHED ? shared : shared.inCurrentStep();
        this.ifChanged = ifChanged;
        this.facts = WorkFacts.of(mobula, loop, TrainLoop.class).against(run.find());
    }

    List<String> changes() {
        return run.find().map(this::changes).orElse(List.of());
    }

    /** A run that the cluster leads counts even before its first checkpoint, because it goes on with its own loop. */
    private List<String> changes(FoundRun found) {
        TrainedWith saved = TrainedWith.of(found.data());
        return (found.runsDetached() ? saved : saved.at(TrainLog.progress(found.data()))).differencesTo(facts);
    }

    /** Ends a dry run, unless {@code fit} would only return the saved result. */
    private void endDryStartIfDue(Optional<FoundRun> found) {
        String subject = "Training run " + name;
        if (found.isEmpty())
            throw DryStart.end(List.of(subject + " would train from the beginning: nothing is saved under this name."));
        List<String> differences = changes(found.get());
        if (!differences.isEmpty())
            throw DryStart.end(List.of(
                    ChosenChange.preview(
                            subject, ChosenChange.orElse(found.get(), ifChanged), "TRAIN_CHANGED", "its saved work"),
                    "  " + WorkFacts.sentence(differences)));
        if (found.get().whenFound().state() != State.SUCCEEDED)
            throw DryStart.end(List.of(subject + " has not changed. It would continue with its saved work."));
    }

    /** Whether the saved work is to be discarded. Throws if it has changed, and the user has made no choice. */
    private boolean startsOver(FoundRun found) {
        List<String> differences = changes(found);
        if (differences.isEmpty()) return false;
        return switch (ChosenChange.orElse(found, ifChanged)) {
            case STOP ->
                throw new TrainChangedException(name, differences, choice -> ChosenChange.spelling(found, choice));
            case KEEP -> false;
            case REPEAT -> true;
        };
    }

    /** Notes this loop in the claimed run, and discards the saved work if the user has chosen that. */
    private FoundRun begin(RunLease lease) {
        FoundRun own = run.find().orElseThrow(() -> TrainException.stopped(name, "was deleted", 0));
        var change = new Transaction();
        boolean startsOver = startsOver(own);
        if (startsOver) {
            print("starts from the beginning, because " + WorkFacts.sentence(changes(own)));
            TrainLog.discard(lease.data(), change);
        }
        TrainedWith saved = TrainedWith.of(lease.data());
        (startsOver ? saved.only(facts) : saved.and(facts, TrainLog.progress(lease.data())))
                .saveIn(lease.data(), change);
        TrainJournal.write(name, lease, change);
        return own;
    }

    /** Leads the run on this thread. */
    Result<R> resume() {
        return unchanged().flatMap(this::earlierResult).orElseGet(() -> run.claim(this::busy, this::resume));
    }

    /** The saved run, unless it is to start over. This check comes before a claim, so that a refusal changes nothing. */
    private Optional<FoundRun> unchanged() {
        Optional<FoundRun> saved = run.find();
        if (DryStart.isOn()) endDryStartIfDue(saved);
        return saved.filter(found -> !startsOver(found));
    }

    private Result<R> resume(RunLease lease) {
        var _ = begin(lease);
        Optional<ProgressDisplay> display = ProgressDisplay.open(
                name,
                settings,
                () -> "It is saved as run " + lease.data().id() + ". Start the program again to continue it.");
        try {
            return lead(mobula, name, loop, settings, lease, display);
        } finally {
            display.ifPresent(ProgressDisplay::close);
        }
    }

    /** Trains from the saved checkpoint on, unless the result is saved already. Releases the lease. */
    static <R extends @Nullable Object> Result<R> lead(
            Mobula mobula,
            String name,
            TrainLoop<? extends R> loop,
            TrainSettings settings,
            RunLease lease,
            Optional<ProgressDisplay> display) {
        TrainLog log = TrainLog.read(lease.data(), loop);
        Optional<Result<R>> saved = log.result();
        if (saved.isPresent()) {
            lease.release(State.SUCCEEDED, "");
            return saved.get();
        }
        try (var checkpoints = RunCheckpoints.open(settings, name)) {
            log.checkpoint().ifPresent(checkpoints::continueFrom);
            var journal = new TrainJournal(name, lease, log);
            return new TrainRun<R>(
                            mobula, name, loop, settings, checkpoints, display, journal, Optional.of(journal::seen))
                    .run();
        }
    }

    /** Has the cluster lead the run, unless it does so already, and watches it. */
    Result<R> detach() {
        Optional<FoundRun> found = unchanged();
        Optional<Result<R>> earlier = found.flatMap(this::earlierResult);
        if (earlier.isPresent()) return earlier.get();
        Watched watched =
                found.filter(FoundRun::runsDetached).map(this::fromNowOn).orElseGet(this::handOver);
        print("detached as run " + watched.run.id() + "; it continues if this program ends");
        return watch(name, settings, watched.run, watched.log);
    }

    private record Watched(FoundRun run, TrainLog log) {}

    /** Reads the past events, so that the listener does not get them. */
    private Watched fromNowOn(FoundRun found) {
        return new Watched(found, TrainLog.read(found.data(), loop));
    }

    private Watched handOver() {
        Record plan = DetachedTraining.plan(loop, settings);
        var saved = new Value(RunStorage.of(mobula).save(plan, "training run " + name), false);
        return run.claim(this::busy, lease -> {
            Watched own = fromNowOn(begin(lease));
            DetachedRuns.handOver(
                    mobula,
                    lease,
                    saved,
                    new DetachedTraining(name),
                    change -> TrainJournal.write(name, lease, change));
            return own;
        });
    }

    /** Gives the further events of a run that is led elsewhere to the display and the listener, and returns its result. */
    static <R extends @Nullable Object> Result<R> watch(
            String name, TrainSettings settings, FoundRun run, TrainLog log) {
        Optional<ProgressDisplay> display = ProgressDisplay.open(name, settings, () -> run.howToContinue("run"));
        try {
            RunSummary stopped = run.awaitStop(
                    () -> log.refresh(
                            progress -> TrainRun.tell(name, settings, display, progress),
                            reason -> display.ifPresent(shown -> shown.resizing(reason))),
                    () -> TrainException.stopped(name, "was deleted", log.restarts()));
            return log.<R>result().orElseThrow(() -> withoutResult(name, stopped, log.restarts()));
        } finally {
            display.ifPresent(ProgressDisplay::close);
        }
    }

    private static TrainException withoutResult(String name, RunSummary stopped, int restarts) {
        return stopped.state() == State.CANCELLED
                ? TrainException.cancelled(name, restarts)
                : TrainException.stopped(name, how(stopped), restarts);
    }

    private static String how(RunSummary stopped) {
        if (stopped.state() == State.FAILED) return "has failed: " + stopped.note();
        return stopped.state().hasEnded() ? "was stopped" : "is paused";
    }

    private Optional<Result<R>> earlierResult(FoundRun found) {
        if (found.whenFound().state() != State.SUCCEEDED) return Optional.empty();
        print("finished earlier; to train again, use another name or `mobula runs delete " + found.id() + "`");
        return TrainLog.read(found.data(), loop).result();
    }

    private IllegalStateException busy(String id) {
        return new IllegalStateException("Training run " + name
                + " is already running. Wait for its end, or stop it with `mobula runs cancel " + id + "`");
    }

    private void print(String news) {
        if (settings.display() == Trainer.Display.NONE) LOG.info("Training run {}: {}", name, news);
        else System.out.println(name + ": " + news);
    }
}
