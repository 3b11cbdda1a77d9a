package io.mobula.tune.exec;

import io.mobula.run.log.RunData;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.SweepException;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.rank.Contender;
import io.mobula.tune.rank.TrialRanking;
import io.mobula.tune.request.RequestSlots;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.state.Checkpoint;
import io.mobula.tune.state.SavedTrial;
import io.mobula.tune.state.SweepHistory;
import io.mobula.tune.state.TrialRecords;
import io.mobula.workflow.library.FoundRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A view of a saved sweep that runs elsewhere or has stopped. It follows the sweep's log. */
public final class FoundSweep<C, M> implements SweepClient<C, M> {
    private final FoundRun found;
    private final SweepHistory<C, M> history;
    private final Options<C, M> options;
    /** Has the configurations of trials that have not started; null if there are none, or if they are chosen on demand. */
    private @Nullable Proposals<C, M> proposals;

    private volatile int planned;
    private volatile List<Result<C, M>> lastKnown = List.of();

    public FoundSweep(FoundRun found, SweepHistory<C, M> history, Options<C, M> options) {
        this.found = found;
        this.history = history;
        this.options = options;
    }

    @Override
    public Optional<RunData> saved() {
        return Optional.of(found.data());
    }

    @Override
    public String name() {
        return history.name;
    }

    @Override
    public TrialRanking<M> ranking() {
        return options.ranking();
    }

    @Override
    public int planned() {
        return planned;
    }

    @Override
    public List<Result<C, M>> soFar() {
        return read(summary());
    }

    @Override
    public List<Result<C, M>> lastKnown() {
        return lastKnown;
    }

    @Override
    public boolean isDone() {
        return !found.runs().isExecuted(summary());
    }

    @Override
    public Results<C, M> results() {
        RunSummary run = found.awaitStop(() -> {}, this::deleted);
        if (!run.state().hasEnded())
            throw lost("is paused, because its program has ended. Continue it with resume(), or read soFar()");
        List<Result<C, M>> all = read(run);
        Failures.check(options.access, name(), all, Map.of(), history.whyGivenUp());
        if (run.state() == State.FAILED)
            throw lost("has stopped: " + run.note() + ". Fix the cause, and start it again");
        return options.access.results(name(), ranking(), all);
    }

    @Override
    public boolean await(Duration atMost) {
        if (isDone()) return true;
        found.sleep(atMost);
        return false;
    }

    @Override
    public void stop() {
        found.cancel();
    }

    @Override
    public SweepAnswer send(SweepRequest request) {
        return new RequestSlots(history.data, history.values).send(found.runs(), request);
    }

    @Override
    public synchronized List<Parameter> parameters(int trial) {
        return history.parameters(trial);
    }

    @Override
    public void abandon(Duration atMost) {}

    @Override
    public Optional<String> howToContinue() {
        return Optional.of(found.howToContinue("sweep"));
    }

    private synchronized List<Result<C, M>> read(RunSummary run) {
        boolean running = found.runs().isExecuted(run);
        history.refresh();
        if (options.choosesOnDemand() || history.started().size() == history.total()) proposals = null;
        else if (proposals == null || planned != history.total()) {
            OptionalInt count = OptionalInt.of(history.trials() / options.repeats);
            proposals = new Proposals<>(options.with(o -> o.trials = count), history.savedConfigs());
        }
        int trials = Math.max(history.started().size(), proposals == null ? 0 : proposals.size());
        planned = proposals == null && run.state().hasEnded() ? trials : history.total();
        Map<Integer, Checkpoint> checkpoints = running ? Map.of() : history.loadCheckpoints();
        State state = running ? State.RUNNING : run.state().hasEnded() ? run.state() : State.PAUSED;
        lastKnown = IntStream.range(0, trials)
                .mapToObj(trial -> result(trial, state, Optional.ofNullable(checkpoints.get(trial))))
                .toList();
        return lastKnown;
    }

    private Result<C, M> result(int trial, State sweep, Optional<Checkpoint> checkpoint) {
        SavedTrial<M> saved =
                trial < history.started().size() ? history.started().get(trial) : SavedTrial.notStarted(trial);
        TrialStatus status = saved.last.status();
        String cause = saved.last.cause();
        if (!status.hasEnded() && sweep.hasEnded()) {
            status = TrialStatus.CANCELLED;
            cause = "the sweep ended before this trial did";
        } else if (status == TrialStatus.RUNNING && sweep == State.PAUSED) status = TrialStatus.PAUSED;
        OptionalDouble score = saved.scores.isEmpty() || !options.hasValue(status)
                ? OptionalDouble.empty()
                : OptionalDouble.of(saved.scores.getLast());
        var ranked =
                new Contender(trial, status, saved.scores.size(), score, iteration -> saved.scores.get(iteration - 1));
        return new Result<>(
                TrialRecords.id(trial, history.trials()),
                status,
                trial < history.started().size()
                        ? history.config(trial)
                        : Objects.requireNonNull(proposals).config(trial),
                saved.reports,
                score.stream().map(options.objective::signed).findFirst(),
                TrialRecords.attempts(saved.state(0)),
                saved.last.nodes(),
                saved.last.computed(),
                cause,
                checkpoint.map(held -> held.inResult(ranked, options.space.isOpen())));
    }

    private RunSummary summary() {
        return found.summary().orElseThrow(this::deleted);
    }

    private SweepException deleted() {
        return lost("was deleted. `mobula runs` lists the runs that exist");
    }

    private SweepException lost(String message) {
        return options.access.exception(SweepException.Code.SWEEP_LOST, name(), message, null);
    }
}
