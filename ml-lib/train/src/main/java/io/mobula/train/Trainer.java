package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.record.DryStart;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.group.GroupSize;
import io.mobula.train.group.TrainSettings;
import io.mobula.train.progress.TrainProgress;
import io.mobula.train.saved.RunCheckpoints;
import io.mobula.train.saved.TrainLog;
import io.mobula.train.saved.TrainedWith;
import io.mobula.train.view.ProgressDisplay;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.library.DetachedRuns;
import io.mobula.workflow.library.FoundRun;
import io.mobula.workflow.library.NamedRun;
import io.mobula.workflow.library.WorkFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Trains a model on several workers: each runs the same loop on its own part of the data.
 *
 * {@snippet :
 * Result<Net> result = Trainer.workers(2).resources(Resources.cpus(1)).strategy(Strategy.SPREAD)
 *     .retry(Retry.times(3)).checkpoints(Checkpoints.in(Path.of("runs")).keepHighest(3, Epoch.class, Epoch::accuracy))
 *     .fit(mobula, "digits", worker -> {
 *       Net net = worker.checkpoint(Net.class, new Net());
 *       for (int epoch = worker.iteration(); epoch < 20; epoch++) {
 *         for (Batch<Digit> batch : worker.batches(data, 128).epoch(epoch)) {
 *           float[] gradient = net.meanGradient(batch.rows());
 *           batch.average(gradient);
 *           net.step(gradient, 0.1);
 *         }
 *         worker.report(new Epoch(epoch, net.accuracy(test)), net);
 *       }
 *       return net;
 *     });
 * }
 *
 * <p>The workers are also called ranks, and are numbered from 0. If one of them dies, throws an exception or makes the
 * others wait too long, the attempt ends: all workers stop, and new ones start from the last committed checkpoint, or
 * from the beginning if there is none. {@link #retry} sets how often.
 *
 * <p>The result does not depend on timing or on the nodes. Values of several ranks are always added in the same order,
 * so runs with the same number of ranks give the same bits, on a laptop or on a cluster, restarted or not, if the loop
 * itself is deterministic.
 *
 * <p>Immutable: each option method returns a new trainer.
 */
public final class Trainer {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The longest duration; longer ones are shortened to it. It is as good as no limit, and its nanoseconds still fit
     * into a {@code long}.
     */
    static final Duration LONGEST = Duration.ofDays(36_500);

    enum Mode {
        PLAIN,
        RESUME,
        DETACHED
    }

    private final TrainSettings settings;
    private final Mode mode;
    private final IfChanged ifChanged;

    private Trainer(TrainSettings settings, Mode mode, IfChanged ifChanged) {
        this.settings = settings;
        this.mode = mode;
        this.ifChanged = ifChanged;
    }

    /** A trainer with this many workers. */
    public static Trainer workers(int count) {
        if (count < 1) throw new IllegalArgumentException("A group of " + count + " workers: there must be 1 or more");
        return of(GroupSize.fixed(count));
    }

    /**
     * A trainer with an elastic group: it has as many workers as the cluster has room for, within these limits.
     *
     * <p>If workers are lost, a new group continues from the last checkpoint, also without {@link #retry}. If a node is
     * drained or room for more workers appears, a new group takes over at the next checkpoint, and no step is repeated.
     * So the loop must report checkpoints, and must work with any {@code size()}, as {@link Worker#batches} does.
     *
     * <p>Failure: {@code fit} throws {@code IllegalStateException} with {@code Checkpoints.perRank()}, unless both
     * limits are equal.
     */
    public static Trainer workers(int fewest, int most) {
        if (fewest < 1 || most < fewest)
            throw new IllegalArgumentException("A group of " + fewest + " to " + most
                    + " workers: the minimum must be 1 or more, and the maximum no less than the minimum");
        return of(GroupSize.elastic(fewest, most));
    }

    private static Trainer of(GroupSize size) {
        return new Trainer(
                new TrainSettings(
                        size,
                        Resources.cpus(1),
                        Strategy.PACK,
                        Retry.none(),
                        Optional.empty(),
                        new TrainSettings.Limits(TIMEOUT, START_TIMEOUT),
                        progress -> {},
                        Display.AUTO),
                Mode.PLAIN,
                IfChanged.STOP);
    }

    /** The resources of each worker. Default: one CPU core. */
    public Trainer resources(Resources each) {
        return with(settings.withEach(each));
    }

    /**
     * How the workers are distributed over the nodes. Default {@link Strategy#PACK}: collective calls are fastest
     * between workers on the same node.
     */
    public Trainer strategy(Strategy strategy) {
        return with(settings.withStrategy(strategy));
    }

    /**
     * How often the whole group of workers is started again after a failure, and with what pauses. Default: never.
     *
     * <p>A failure of the system, such as a dead node, always allows a restart. An exception of the loop allows one if
     * the policy names no exceptions, or if {@link Retry#on} names this one. Both kinds count towards {@code times}.
     * An {@code OutOfMemoryError} allows one only if the policy names exactly that class.
     * A {@code CheckpointException} never does, and other exceptions can refuse a restart with {@link RestartAdvice}.
     * {@code atMost} counts from the call of {@code fit}.
     */
    public Trainer retry(Retry policy) {
        return with(settings.withRetry(policy));
    }

    /**
     * Where checkpoints are saved, and how many are kept. Default: only the newest one, in the memory of the process
     * that called {@code fit}.
     */
    public Trainer checkpoints(Checkpoints policy) {
        return with(settings.withCheckpoints(Optional.of(policy)));
    }

    /**
     * How long workers wait for one another: at a report, or in a collective call while no byte moves. Then the attempt
     * fails, and the message names the workers that did not come. Default 10 minutes.
     */
    public Trainer timeout(Duration hang) {
        return with(settings.withLimits(
                new TrainSettings.Limits(positive(hang), settings.limits().start())));
    }

    /**
     * How long the reservation of resources may take. The start of the workers may take the same time again. Default 2
     * minutes.
     */
    public Trainer startTimeout(Duration limit) {
        return with(
                settings.withLimits(new TrainSettings.Limits(settings.limits().hang(), positive(limit))));
    }

    /**
     * A listener for all events of the run. It is called by the thread that called {@code fit}. Exceptions of the
     * listener are logged and otherwise ignored.
     */
    public Trainer onProgress(Consumer<? super Progress> listener) {
        return with(settings.withListener(listener));
    }

    /** Whether {@link #fit} prints the progress of the run to standard output. */
    public enum Display {
        /** Prints a line at the start, one from time to time, and one at the end. */
        AUTO,
        /** Prints nothing. */
        NONE
    }

    /** Whether {@link #fit} prints its progress. Default {@link Display#AUTO}. */
    public Trainer display(Display display) {
        return with(settings.withDisplay(display));
    }

    /**
     * Saves the reports, the newest checkpoint and the result of the run under its name, and continues the run of that
     * name if there is one. If that run has finished, {@link #fit} returns its result without training. Default: nothing
     * is saved, except by {@link #checkpoints}.
     *
     * <p>Inside a step of a workflow the name is valid only for that step: its attempts continue one training run, and
     * every other step and run starts a new one.
     *
     * <p>Failure: {@code fit} throws {@code IllegalStateException} if the run is already running, or if
     * {@link #checkpoints} is set too. It throws {@link TrainChangedException} if the loop {@linkplain #ifChanged has changed}.
     *
     * <p>Cost: each report waits until it is on disk with its checkpoint.
     */
    public Trainer resume() {
        return mode == Mode.PLAIN ? new Trainer(settings, Mode.RESUME, ifChanged) : this;
    }

    /**
     * Like {@link #resume}, but the cluster leads the run. {@link #fit} only watches it, also if it was already running
     * detached. The run continues when that call is interrupted or its program ends.
     *
     * <p>Failure: {@code fit} throws {@code IllegalStateException} without a cluster.
     */
    public Trainer detached() {
        return new Trainer(settings, Mode.DETACHED, ifChanged);
    }

    /**
     * Sets the rule for a saved checkpoint or result that another loop has made: with other code, other captured values,
     * or other contents of their files. The options of the trainer are no change. Default {@link IfChanged#STOP}, with
     * which {@code fit} throws {@link TrainChangedException}. {@code KEEP} is needed at every start that has work of an
     * earlier loop, and {@code REPEAT} deletes that work.
     *
     * <p>Any loop may continue the checkpoints in a folder, for example to train longer. There {@code STOP} throws only
     * if the changed loop returns without a new report.
     *
     * <p>Failure: {@code fit} throws {@code IllegalStateException} if neither the trainer nor its checkpoints resume.
     */
    public Trainer ifChanged(IfChanged choice) {
        return new Trainer(settings, mode, choice);
    }

    /**
     * Says why {@link IfChanged#REPEAT} would train again. Nothing runs or is written.
     *
     * @return a phrase for each difference, such as {@code the code has changed}; empty if there is none, or nothing is saved
     */
    public List<String> changes(Mobula mobula, String name, TrainLoop<?> loop) {
        return settings.checkpoints()
                .map(policy -> TrainedWith.of(policy.folder().resolve(name))
                        .differencesTo(WorkFacts.of(mobula, loop, TrainLoop.class)))
                .orElseGet(() -> saved(mobula, name, loop).changes());
    }

    private <R extends @Nullable Object> SavedTraining<R> saved(
            Mobula mobula, String name, TrainLoop<? extends R> loop) {
        return new SavedTraining<R>(mobula, name, loop, settings, mode, ifChanged);
    }

    private Trainer with(TrainSettings next) {
        return new Trainer(next, mode, ifChanged);
    }

    private static Duration positive(Duration limit) {
        if (limit.isPositive()) return limit.compareTo(LONGEST) < 0 ? limit : LONGEST;
        throw new IllegalArgumentException("A timeout of " + limit + ": it must be positive");
    }

    /**
     * Runs the training; returns when the loops of all ranks have returned.
     *
     * <p>Thread safety: the calling thread waits, and also writes the checkpoints. An interrupt ends the run and throws
     * {@code WaitInterruptedException}.
     *
     * <p>Failure: {@link TrainException} if no restart is left, or if a restart cannot help.
     * {@code CheckpointException} at once if the folder cannot be used. In every case the workers have ended and their
     * resources are free when this method returns or throws. If the calling process dies, the workers end, too; call
     * {@code fit} again with {@code resume()} to continue from the last saved checkpoint. A {@link #detached} run
     * survives both the interrupt and that death.
     *
     * @param name the name of the run, for lists, errors and the folder of the checkpoints
     * @param loop the training loop; every rank runs it
     */
    public <R extends @Nullable Object> Result<R> fit(Mobula mobula, String name, TrainLoop<? extends R> loop) {
        if (mode == Mode.DETACHED) {
            DetachedRuns.requireCluster(mobula, "Training run " + name);
            RunStorage.of(mobula).checkStatics("Training run " + name, loop);
        }
        return switch (mode) {
            case PLAIN -> fitPlain(mobula, name, loop);
            case RESUME -> this.<R>saved(mobula, name, loop).resume();
            case DETACHED -> this.<R>saved(mobula, name, loop).detach();
        };
    }

    /**
     * Waits for a run that any program has started with {@link #resume} or {@link #detached}, without training. The
     * display and the listener get all of its events, also the past ones; the other options have no effect. An interrupt
     * ends only the wait.
     *
     * <p>Failure: {@link TrainException} if the run has failed, was cancelled, or is paused.
     *
     * @param <R> the type that the run's loop returns
     * @return the result; empty, at once, if no run has this name
     */
    public <R extends @Nullable Object> Optional<Result<R>> watch(Mobula mobula, String name) {
        return watch(name, NamedRun.shared(mobula, TrainProgress.KIND, name).find());
    }

    /**
     * Like {@link #watch(Mobula, String)}, for a training run that a step of this run has started with {@link #resume}.
     * If several steps have used the name, this is the newest one.
     */
    public <R extends @Nullable Object> Optional<Result<R>> watch(Mobula mobula, String name, Run<?> run) {
        return watch(name, NamedRun.shared(mobula, TrainProgress.KIND, name).findIn(run.id()));
    }

    private <R extends @Nullable Object> Optional<Result<R>> watch(String name, Optional<FoundRun> found) {
        ClassLoader classes = ThisProgram.loader(Trainer.class);
        return found.map(run -> SavedTraining.<R>watch(name, settings, run, new TrainLog(run.data(), classes)));
    }

    private <R extends @Nullable Object> Result<R> fitPlain(Mobula mobula, String name, TrainLoop<? extends R> loop) {
        GroupSize size = settings.size();
        if (size.fewest() < size.most() && settings.scope() == Checkpoints.Scope.EVERY_RANK)
            throw new IllegalStateException("Training run " + name + " cannot have " + size.text()
                    + " with perRank(): a checkpoint with a value for each rank fits only one number of ranks. Use a"
                    + " fixed number, or gather the whole state on rank 0");
        boolean resumes = settings.checkpoints()
                .filter(policy -> policy.start() == Checkpoints.Start.RESUME)
                .isPresent();
        if (ifChanged != IfChanged.STOP && !resumes)
            throw new IllegalStateException(
                    "Training run " + name + " has ifChanged(…), but resumes nothing. Add resume()");
        if (DryStart.isOn())
            throw DryStart.end(
                    resumes
                            ? FolderRun.preview(name, changes(mobula, name, loop), ifChanged)
                            : List.of("Training run " + name + " would train from the beginning: it has no resume()."));
        try (var checkpoints = RunCheckpoints.open(settings, name)) {
            Optional<ProgressDisplay> display = ProgressDisplay.open(name, settings);
            try {
                Function<Optional<Consumer<SeenFiles>>, Result<R>> training =
                        seen -> new TrainRun<R>(mobula, name, loop, settings, checkpoints, display, null, seen).run();
                return settings.checkpoints()
                        .map(policy -> new FolderRun(name, policy.folder().resolve(name), checkpoints)
                                .train(
                                        WorkFacts.of(mobula, loop, TrainLoop.class),
                                        ifChanged,
                                        seen -> training.apply(Optional.of(seen))))
                        .orElseGet(() -> training.apply(Optional.empty()));
            } finally {
                display.ifPresent(ProgressDisplay::close);
            }
        }
    }
}
