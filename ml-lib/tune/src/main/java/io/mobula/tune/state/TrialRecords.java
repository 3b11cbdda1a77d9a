package io.mobula.tune.state;

import io.mobula.tune.Result;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.rank.Contender;
import io.mobula.tune.rank.TrialOrder;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Proposals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * All data of a sweep and its trials: the {@link SweepState}, and the configurations, metrics, checkpoints and nodes, which the state does not contain.
 *
 * <p>Thread safety: all methods from any thread. Memory: the metrics of all reports; the newest checkpoint of each trial that has not ended, and of the best {@code keep} trials that have.
 */
public final class TrialRecords<C, M> {
    private final Proposals<C, M> proposals;
    private final Options<C, M> options;
    private final int repeats;
    private final int keep;
    private final List<List<M>> reports = new ArrayList<>();
    /** For each trial, the nodes of its tasks by the number of the task. */
    private final List<SortedMap<Integer, String>> nodes = new ArrayList<>();

    private final Map<Integer, Checkpoint> checkpoints = new HashMap<>();
    private SweepState state;
    private Optional<Failure> firstFailure = Optional.empty();
    /** Whether cancelled trials may continue later, and so keep their checkpoints. */
    private boolean resumable;

    public TrialRecords(Options<C, M> options, Proposals<C, M> proposals, SweepState initial) {
        this.proposals = proposals;
        this.options = options;
        this.repeats = options.repeats;
        this.keep = options.keepCheckpoints;
        this.state = initial;
        grow();
    }

    private void grow() {
        while (reports.size() < state.trials().size()) {
            reports.add(new ArrayList<>());
            nodes.add(new TreeMap<>());
        }
    }

    /** The name of a trial in a sweep of this size. */
    public static String id(int trial, int trials) {
        String number = Integer.toString(trial);
        int digits = Math.max(2, Integer.toString(trials - 1).length());
        return "trial-" + "0".repeat(Math.max(0, digits - number.length())) + number;
    }

    /** Adds the data of a saved sweep. */
    public synchronized void resume(List<SavedTrial<M>> started, Map<Integer, Checkpoint> saved) {
        resumable = true;
        checkpoints.putAll(saved);
        for (int trial = 0; trial < started.size(); trial++) {
            reports.get(trial).addAll(started.get(trial).reports);
            for (String node : started.get(trial).last.nodes())
                setNode(trial, nodes.get(trial).size() + 1, node);
        }
    }

    public String id(int trial) {
        return id(trial, proposals.planned());
    }

    public C config(int trial) {
        return proposals.config(trial);
    }

    public int repeat(int trial) {
        return trial % repeats;
    }

    public synchronized SweepState state() {
        return state;
    }

    public synchronized void state(SweepState next) {
        state = next;
        grow();
    }

    public synchronized void setNode(int trial, int run, String node) {
        nodes.get(trial).put(run, node);
    }

    /** Stores a report. Returns false if this iteration was already reported or the score is not a finite number. */
    @SuppressWarnings("unchecked") // the compiler has checked the type of the trainable's metrics
    public synchronized boolean add(int trial, Report report) {
        report.checkpoint().ifPresent(checkpoint -> checkpoints.put(trial, checkpoint));
        List<M> made = reports.get(trial);
        if (report.iteration() != made.size() + 1 || !Double.isFinite(report.score())) return false;
        made.add((M) report.metrics());
        return true;
    }

    /** Passes the id and the first report of each trial that has one. */
    public synchronized void firstReports(BiConsumer<String, M> action) {
        for (int trial = 0; trial < reports.size(); trial++)
            if (!reports.get(trial).isEmpty())
                action.accept(id(trial), reports.get(trial).getFirst());
    }

    /** Returns the checkpoint of an iteration, or none for iteration 0. */
    public synchronized Optional<Checkpoint> checkpoint(int trial, int iteration) {
        if (iteration == 0) return Optional.empty();
        Checkpoint held = checkpoints.get(trial);
        if (held == null || held.iteration() != iteration) {
            throw new IllegalStateException("%s should continue from iteration %d, but its checkpoint is %s"
                    .formatted(id(trial), iteration, held == null ? "missing" : "of " + held.iteration()));
        }
        return Optional.of(held);
    }

    /** Gives a trial another checkpoint, and the configuration at a point. */
    public synchronized void replace(int trial, Checkpoint checkpoint, List<Double> point) {
        checkpoints.put(trial, checkpoint);
        proposals.replace(trial, point);
    }

    /** Deletes the checkpoints of ended trials, except those of the best ones. Returns the numbers of their trials. */
    public synchronized List<Integer> dropCheckpoints() {
        Set<Integer> held = checkpoints.keySet().stream()
                .filter(trial -> sameConfig(trial).allMatch(this::isFinal))
                .collect(Collectors.toSet());
        if (held.size() <= keep) return List.of();
        // Only the rank of a cancelled trial depends on the trials that have no checkpoint.
        boolean needsAll = held.stream()
                .flatMapToInt(this::sameConfig)
                .anyMatch(trial -> status(state.trials().get(trial).phase()) == TrialStatus.CANCELLED);
        IntStream rivals = needsAll
                ? IntStream.range(0, state.trials().size())
                : held.stream().flatMapToInt(this::sameConfig).distinct();
        List<Integer> ended = TrialOrder.numbers(
                        rivals.mapToObj(trial -> contender(trial, state.trials().get(trial)))
                                .toList(),
                        repeats)
                .stream()
                .filter(held::contains)
                .toList();
        List<Integer> dropped = ended.subList(keep, ended.size());
        dropped.forEach(checkpoints::remove);
        return dropped;
    }

    private IntStream sameConfig(int trial) {
        int first = trial - repeat(trial);
        return IntStream.range(first, first + repeats);
    }

    private boolean isFinal(int trial) {
        TrialStatus status = status(state.trials().get(trial).phase());
        return status.hasEnded() && !(resumable && status == TrialStatus.CANCELLED);
    }

    public Contender contender(int trial, TrialState it) {
        TrialStatus status = status(it.phase());
        int made = it.scores().size();
        OptionalDouble score = made == 0 || !options.hasValue(status)
                ? OptionalDouble.empty()
                : OptionalDouble.of(it.scores().at(made));
        return new Contender(trial, status, made, score, it.scores()::at);
    }

    /** @param error empty if the trial has failed without an exception */
    public record Failure(int trial, Optional<Throwable> error) {}

    /** Notes that a trial has ended. */
    public synchronized void concluded(int trial, Optional<Throwable> error) {
        if (firstFailure.isEmpty() && status(state.trials().get(trial).phase()).isFailure())
            firstFailure = Optional.of(new Failure(trial, error));
    }

    public synchronized Optional<Failure> firstFailure() {
        return firstFailure;
    }

    public synchronized Result<C, M> result(int trial) {
        return result(trial, state.trials().get(trial));
    }

    /** The result for a state of the trial. If the state is an earlier one, the result may have further reports. */
    public synchronized Result<C, M> result(int trial, TrialState it) {
        Contender ranked = contender(trial, it);
        long used = it.usedNanos();
        if (it.phase() instanceof Phase.Running(long since)) used += Math.max(0, System.nanoTime() - since);
        return new Result<>(
                id(trial),
                status(it.phase()),
                proposals.config(trial),
                reports.get(trial),
                ranked.score().stream().map(options.objective::signed).findFirst(),
                attempts(it),
                List.copyOf(nodes.get(trial).values()),
                Duration.ofNanos(used),
                it.phase() instanceof Phase.Ended ended ? ended.cause() : "",
                Optional.ofNullable(checkpoints.get(trial))
                        .map(saved -> saved.inResult(ranked, options.space.isOpen())));
    }

    /** The number of attempts that were started. The state counts one more after the last failure, although no attempt followed. */
    public static int attempts(TrialState it) {
        boolean last = switch (status(it.phase())) {
            case FAILED, LOST -> true;
            case WAITING, RUNNING, PAUSED, RETRYING, COMPLETED, STOPPED, DIVERGED, SILENT, TIMED_OUT, CANCELLED ->
                false;
        };
        return last ? it.attempt() - 1 : it.attempt();
    }

    public List<Result<C, M>> results() {
        List<Result<C, M>> all = new ArrayList<>();
        int size = state().trials().size();
        for (int trial = 0; trial < size; trial++) all.add(result(trial));
        return all;
    }

    public static TrialStatus status(Phase phase) {
        return switch (phase) {
            case Phase.Fresh _, Phase.Starting _ -> TrialStatus.WAITING;
            case Phase.Running _ -> TrialStatus.RUNNING;
            case Phase.AtRung _, Phase.Ready _ -> TrialStatus.PAUSED;
            case Phase.Retrying _ -> TrialStatus.RETRYING;
            case Phase.Ended(Ending ending, var _) -> status(ending);
        };
    }

    public static TrialStatus status(Ending ending) {
        return switch (ending) {
            case COMPLETED -> TrialStatus.COMPLETED;
            case PRUNED -> TrialStatus.STOPPED;
            case DIVERGED -> TrialStatus.DIVERGED;
            case SILENT -> TrialStatus.SILENT;
            case FAILED -> TrialStatus.FAILED;
            case LOST -> TrialStatus.LOST;
            case TIMED_OUT -> TrialStatus.TIMED_OUT;
            case CANCELLED -> TrialStatus.CANCELLED;
        };
    }
}
