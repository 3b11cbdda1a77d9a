package io.mobula.tune;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.run.progress.NamedMetric;
import io.mobula.run.record.DryStart;
import io.mobula.tune.exec.LocalSweep;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.PreparedTrainable;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.view.WatchedSweep;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.library.DetachedRuns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Searches for the best hyperparameters of a model: it trains with many configurations at the same time on a cluster. Each of them is a <i>trial</i>, all together a <i>sweep</i>. Set the options, and then call {@link #fit} or {@link #start}.
 *
 * {@snippet :
 * var results = Tuner.over(SearchSpace.of(Config.class)).maximize(Epoch::accuracy)
 *     .trials(24).scheduler(Scheduler.asha(20)).retry(Retry.times(2)).seed(7)
 *     .fit(mobula, "digits", (config, trial) -> {
 *       Net net = trial.checkpoint(Net.class).orElseGet(() -> new Net(config.width()));
 *       for (int epoch = trial.iteration(); epoch < 20; epoch++) {
 *         net.epoch(data.get(), config.rate());
 *         trial.report(new Epoch(epoch, net.accuracy(data.get())), net);
 *       }
 *     });
 * System.out.println(results.best().config());
 * }
 *
 * <p>Delivery: the user's code runs at least once for each trial. After a failure it runs again and can continue from its last checkpoint; {@link #retry} and {@link #maxRetries} limit how often.
 *
 * <p>Thread safety: immutable. Each option returns a new tuner.
 *
 * @param <C> the configuration record
 * @param <M> the metrics record
 */
public final class Tuner<C, M> {
    static final int DEFAULT_TRIALS = 10;

    private final Options<C, M> options;

    private Tuner(Options<C, M> options) {
        this.options = options;
    }

    /** Begins a search in this space. Throws {@code IllegalArgumentException} if a component has no domain. */
    public static <C> Over<C> over(SearchSpace<C> space) {
        return new Over<>(space.check());
    }

    /** A search without an objective. Call {@link #maximize} or {@link #minimize} to set it. */
    public record Over<C>(SearchSpace<C> space) {
        /** Searches for the highest value of a metric. Name it by a method reference, such as {@code maximize(Epoch::accuracy)}; it also determines the type of the metrics that trials report. */
        public <M> Tuner<C, M> maximize(Fn<M, ? extends Number> metric) {
            return new Tuner<>(new Options<>(
                    space, new Objective<>(metric, Objective.Direction.MAXIMIZE), PackageAccess.INSTANCE));
        }

        /** Searches for the lowest value of a metric. */
        public <M> Tuner<C, M> minimize(Fn<M, ? extends Number> metric) {
            return new Tuner<>(new Options<>(
                    space, new Objective<>(metric, Objective.Direction.MINIMIZE), PackageAccess.INSTANCE));
        }

        /** Searches for the highest value of the metric with this name. Trials then report maps, such as {@code Map.of("accuracy", 0.9)}. */
        public Tuner<C, Map<String, Object>> maximize(String metric) {
            return maximize(new NamedMetric(metric));
        }

        /** Searches for the lowest value of the metric with this name. */
        public Tuner<C, Map<String, Object>> minimize(String metric) {
            return minimize(new NamedMetric(metric));
        }
    }

    /** Sets the number of trials, which is the number of configurations that are tried. Default 10; for {@link Search#grid}, and for Optuna's {@code GridSampler} and {@code BruteForceSampler}, all their points. */
    public Tuner<C, M> trials(int count) {
        check(count >= 1 && count <= Options.MAX_TRIALS, "trials", count, "from 1 to " + Options.MAX_TRIALS);
        return with(o -> o.trials = OptionalInt.of(count));
    }

    /** Limits the number of trials that run at the same time. Default: as many as the nodes of the cluster have resources for, adjusted when nodes join or leave. */
    public Tuner<C, M> concurrency(int trials) {
        check(trials >= 1, "concurrency", trials, "1 or more");
        return with(o -> o.concurrency = OptionalInt.of(trials));
    }

    /** Sets how the configurations are chosen. Default {@link Search#random}. */
    public Tuner<C, M> search(Search search) {
        return with(o -> o.search = search);
    }

    /** Adds an objective that is maximized, see {@link #alsoMinimize(Fn)}. */
    public Tuner<C, M> alsoMaximize(Fn<M, ? extends Number> metric) {
        return also(new Objective<>(metric, Objective.Direction.MAXIMIZE));
    }

    /** Adds an objective that is minimized. Adaptive searches then look for the {@linkplain Results#paretoFront Pareto front} of all objectives. The scheduler, the goal, the patience and {@link Results#best} use only the first objective. A trial whose last report has null, NaN or an infinite value for a further objective is not on the front. */
    public Tuner<C, M> alsoMinimize(Fn<M, ? extends Number> metric) {
        return also(new Objective<>(metric, Objective.Direction.MINIMIZE));
    }

    /** Like {@link #alsoMaximize(Fn)}, if the first objective is a name too. The first report of each trial must have the name. */
    public Tuner<C, M> alsoMaximize(String metric) {
        return alsoMaximize(named(metric));
    }

    /** Like {@link #alsoMaximize(String)}, for a metric that should be low. */
    public Tuner<C, M> alsoMinimize(String metric) {
        return alsoMinimize(named(metric));
    }

    @SuppressWarnings("unchecked") // M is a map, because the first objective is a name
    private Fn<M, ? extends Number> named(String metric) {
        if (options.objective.metric() instanceof NamedMetric)
            return (Fn<M, Number>) (Fn<?, ?>) new NamedMetric(metric);
        throw new IllegalStateException("The trials of this sweep report records. Name " + metric + " by its accessor");
    }

    private Tuner<C, M> also(Objective<M> objective) {
        if (!options.earlier.isEmpty())
            throw new IllegalStateException("An objective cannot be added after learnFrom(…). Add it before");
        return with(o -> o.furtherObjectives = Options.concat(o.furtherObjectives, List.of(objective)));
    }

    /** Adds a constraint between parameters, such as {@code where(c -> c.width() % c.heads() == 0)}. Configurations that break it are not tried, and do not count as trials. */
    public Tuner<C, M> where(Fn<C, Boolean> constraint) {
        return with(o -> o.constraints = Options.concat(o.constraints, List.of(constraint)));
    }

    /** Tries no configuration twice. If the search finds no new one, the sweep has fewer trials. Default: only with adaptive searches. */
    public Tuner<C, M> distinct() {
        return with(o -> o.distinct = true);
    }

    /**
     * Tries these configurations before those of the search. They count towards {@link #trials}. A resumed sweep tries those next that it has not tried yet.
     *
     * <p>Failure: {@code IllegalArgumentException} if one is outside the search space.
     */
    public Tuner<C, M> startWith(List<C> configs) {
        configs.forEach(options.space::checkRestorable);
        return with(o -> o.known = Options.concat(o.known, configs));
    }

    /** Tells the search the results of an earlier sweep, so that it begins where that one has ended. They are not run again, and are not among the new results. Cancelled trials and those outside this search space are ignored. */
    public Tuner<C, M> learnFrom(Results<C, M> earlier) {
        List<Observation<C>> usable = earlier.observations(options.ranking()).stream()
                .filter(seen -> seen.status() != TrialStatus.CANCELLED && options.space.contains(seen.config()))
                .toList();
        return with(o -> o.earlier = Options.concat(o.earlier, usable));
    }

    /** Runs this many trials for each of the {@link #trials} configurations, one for each seed or fold; {@link Trial#repeat} tells which. The search and the results then compare the means. Not possible with a {@link #scheduler}. Default 1. */
    public Tuner<C, M> repeats(int count) {
        check(count >= 1, "repeats", count, "1 or more");
        return with(o -> o.repeats = count);
    }

    /** Ends the sweep when a trial has ended with this value of the objective or a better one. Unfinished trials are cancelled. Default no goal. */
    public Tuner<C, M> goal(double value) {
        check(Double.isFinite(value), "goal", value, "a finite number");
        return with(o -> o.goal = OptionalDouble.of(value));
    }

    /** Starts no further trials when this many configurations after the best one have ended without beating it. With {@link Scheduler#asha} and {@link Scheduler#populationBased}, where all trials wait for each other, their values at the first comparison count. Unfinished trials continue. Default no limit. */
    public Tuner<C, M> patience(int configurations) {
        check(configurations >= 1, "patience", configurations, "1 or more");
        return with(o -> o.patience = OptionalInt.of(configurations));
    }

    /**
     * Fails the sweep when the trials of this many first configurations have all thrown the same exception, with the same text and at the same place. It does not if any other trial has ended in another way, or has made more reports.
     *
     * <p>Default: 10 for a mistake in the code, which is a {@code NullPointerException}, a {@code ClassCastException}, or Python's {@code NameError} or {@code AttributeError}. For any other exception it is 20, or a tenth of {@link #trials} if that is more. A grid and a search of your own then never give up, because their first configurations may be invalid on purpose.
     */
    public Tuner<C, M> giveUpAfter(int configurations) {
        check(configurations >= 1, "giveUpAfter", configurations, "1 or more");
        return with(o -> o.giveUpAfter = OptionalInt.of(configurations));
    }

    /** Runs all trials, even if the first ones {@linkplain #giveUpAfter fail alike}. */
    public Tuner<C, M> neverGiveUp() {
        return giveUpAfter(Options.NEVER);
    }

    /** Sets the rule by which trials are stopped early. Default {@link Scheduler#fifo}, which stops none. */
    public Tuner<C, M> scheduler(Scheduler scheduler) {
        return with(o -> o.scheduler = scheduler);
    }

    /** Sets the resources that each trial reserves on its node. Default one CPU. */
    public Tuner<C, M> resources(Resources each) {
        return with(o -> o.resources = each);
    }

    /**
     * Runs each trial on this many workers, which each reserve the {@link #resources}. All run the trainable, and find each other with {@link Trial#worker}. They must report equally often; the metrics and the checkpoint of rank 0 count. If one fails, the trial does. Default 1.
     */
    public Tuner<C, M> workers(int count) {
        check(count >= 1, "workers", count, "1 or more");
        return with(o -> o.workers = count);
    }

    /** Sets whether and how often a trial is started again after its code threw an exception. Default never. A trial that ran out of memory is started again only if {@link Retry#on} names {@code OutOfMemoryError}. */
    public Tuner<C, M> retry(Retry policy) {
        return with(o -> o.retry = policy);
    }

    /** Sets how often a trial is started again after its node or process was lost. Default 3. */
    public Tuner<C, M> maxRetries(int count) {
        check(count >= 0, "maxRetries", count, "0 or more");
        return with(o -> o.maxRetries = count);
    }

    /** Limits the time of the whole sweep. After this time unfinished trials are cancelled, and the sweep returns the results so far. Default no limit. */
    public Tuner<C, M> budget(Duration time) {
        check(time.isPositive(), "budget", time, "positive");
        return with(o -> o.budget = Optional.of(time));
    }

    /** Limits the number of reports of all trials together. After the last one the sweep ends as with {@link #budget(Duration)}. Default no limit. */
    public Tuner<C, M> budget(long reports) {
        check(reports >= 1, "budget", reports, "1 or more reports");
        return with(o -> o.reports = OptionalLong.of(reports));
    }

    /** Limits the running time of each trial, over all of its attempts and without the time that it waits for other trials. After this time its thread is interrupted, and its status is {@link TrialStatus#TIMED_OUT}. Default no limit. */
    public Tuner<C, M> trialTimeout(Duration limit) {
        check(limit.isPositive(), "trialTimeout", limit, "positive");
        return with(o -> o.trialTimeout = Optional.of(limit));
    }

    /** Sets for how many of the best finished trials the last checkpoint is kept; {@link Result#checkpoint} returns it. Default 1. */
    public Tuner<C, M> keepCheckpoints(int best) {
        check(best >= 0, "keepCheckpoints", best, "0 or more");
        return with(o -> o.keepCheckpoints = best);
    }

    /** Sets the seed for the random choice of configurations. The same seed gives the same configurations. Default 0. */
    public Tuner<C, M> seed(long seed) {
        return with(o -> o.seed = seed);
    }

    /** Adds a listener for the events of the sweep. It runs on the thread of the sweep and must not block. Its exceptions are logged and have no other effect. */
    public Tuner<C, M> listener(Consumer<? super SweepEvent<C, M>> listener) {
        return with(o -> o.listeners = Options.concat(o.listeners, List.of(listener)));
    }

    /** Sets what {@link #fit} writes to standard output. Default {@link Display#AUTO}. */
    public Tuner<C, M> display(Display display) {
        return with(o -> o.display = display);
    }

    /**
     * Saves the progress of the sweep under its name, and continues the sweep of that name if there is one. Finished trials are kept; the others continue from their checkpoints. {@link #trials} and the budgets count for all starts together. Default: nothing is saved.
     *
     * <p>Inside a step of a workflow the name is valid only for that step: its attempts continue one sweep, and every other step and run starts a new one.
     *
     * <p>Failure: the start throws {@link SweepException} if the sweep is already running, or {@linkplain #ifChanged has changed}.
     *
     * <p>Cost: each report waits until it is on disk with its checkpoint.
     */
    public Tuner<C, M> resume() {
        return with(o -> o.resume = true);
    }

    /**
     * Like {@link #resume}, and runs the {@linkplain Results#failures failed} trials of the saved sweep again, for example after a fix of their cause. A changed trainable also needs {@link #ifChanged}. Each keeps its id and its configuration, and starts from the beginning: its reports, its checkpoint and its count of attempts are deleted.
     *
     * <p>Failure: the start throws {@link SweepException} if the sweep has failed trials and is running, also if it is detached.
     */
    public Tuner<C, M> retryFailed() {
        return resume().with(o -> o.retryFailed = true);
    }

    /** Like {@link #resume}, and a step that {@link Run#retryFrom} names continues its earlier sweep, and starts no new one. Use it with {@link #retryFailed} to repeat only the failed trials of a step that has succeeded. */
    public Tuner<C, M> resumeEarlier() {
        return resume().with(o -> o.resumesEarlier = true);
    }

    /**
     * Like {@link #resume}, and sets what happens if the saved sweep has changed: the code of the trainable, its captured values and their files, or the search space, objective, seed, search, scheduler or number of repeats. More trials, more choices and other limits are no change. Default {@link IfChanged#STOP}.
     *
     * <p>Each trial remembers what it ran with. So {@code REPEAT} runs only the trials that the change affects, and {@code KEEP} is needed at every start that has trials of earlier code. {@code KEEP} cannot accept other settings.
     *
     * <p>With {@code REPEAT}, a step that {@link Run#retryFrom} names continues its earlier sweep, and starts no new one.
     *
     * <p>A file that a trial has opened counts as an output, and so as no change, if it changes before a trial has
     * ended with it.
     */
    public Tuner<C, M> ifChanged(IfChanged choice) {
        return resume().with(o -> o.ifChanged = choice);
    }

    /**
     * Says which saved trials {@link IfChanged#REPEAT} would run again or drop, and why. Nothing runs or is written.
     *
     * @return a line for each reason, such as {@code trial-02, trial-05: its width 64 -> 96}; empty if nothing has changed or no sweep is saved
     */
    public List<String> changes(Mobula mobula, String name, Trainable<C, M> trainable) {
        return new SavedSweeps<>(mobula, name, options).changes(trainable);
    }

    /**
     * Like {@link #resume}, but the cluster runs the sweep, so it continues when this program ends. If it is already running detached with the same number of trials, this program only watches it.
     *
     * <p>If the process of the sweep dies, the trials on other nodes continue. The sweep assigns each trial to a node.
     * If other work keeps that node full for 5 s, the trial may run on any node.
     *
     * <p>Failure: the start throws {@code IllegalStateException} without a cluster, or with a {@link #listener}.
     */
    public Tuner<C, M> detached() {
        return with(o -> o.detached = true);
    }

    /**
     * Finds a sweep that any program has started with {@link #resume} or {@link #detached}, without running it. Its trials show their checkpoints only while it is not running.
     *
     * <p>Failure: {@link SweepException} if it was saved with another search space, objective, seed, search or scheduler than this tuner has.
     */
    public Optional<Sweep<C, M>> find(Mobula mobula, String name) {
        return new SavedSweeps<>(mobula, name, options).find();
    }

    /** Like {@link #find(Mobula, String)}, for a sweep that a step of this run has started with {@link #resume}. If several steps have used the name, this is the newest sweep. */
    public Optional<Sweep<C, M>> find(Mobula mobula, String name, Run<?> run) {
        return new SavedSweeps<>(mobula, name, options).findIn(run.id());
    }

    /**
     * Starts the sweep and returns without waiting for its results.
     *
     * <p>Failure: {@code IllegalArgumentException} if {@link Search#grid} was chosen and a range has no number of {@code points}, or if the constructor of a configuration throws an exception. {@code CaptureException} if the trainable captures a value that cannot be sent to
     * other processes.
     *
     * @param name the name of the sweep in logs, tables and the names of its tasks
     */
    public Sweep<C, M> start(Mobula mobula, String name, Trainable<C, M> trainable) {
        return begin(mobula, name, trainable);
    }

    /** Starts a sweep that runs no code. Programs {@linkplain Sweep#ask ask} it for trials, and tell it their results. Other programs can {@linkplain #find find} it if it is saved or detached. */
    public Sweep<C, M> start(Mobula mobula, String name) {
        return with(o -> o.isAsked = true).begin(mobula, name, new NoTrainable<>());
    }

    /**
     * Starts the sweep, shows its progress, and returns its results when it has ended.
     *
     * <p>If the program is interrupted, for example with Ctrl-C, it prints the best trials so far and saves all results to a file. For a saved sweep it prints how to continue in place of that file.
     *
     * <p>Failure: the same exceptions as {@link #start} and {@link Sweep#results}. An interrupt of this thread also stops the sweep, unless it is detached.
     */
    @CanIgnoreReturnValue
    public Results<C, M> fit(Mobula mobula, String name, Trainable<C, M> trainable) {
        return begin(mobula, name, trainable).watch(options.display);
    }

    private WatchedSweep<C, M> begin(Mobula mobula, String name, Trainable<C, M> trainable) {
        if (name.isBlank()) throw new IllegalArgumentException("The name of a sweep is blank");
        options.check();
        if (options.detached) checkDetached(mobula, name);
        var setup = new SweepSetup<>(mobula, name, trainable, options);
        if (options.resume || options.detached) return new SavedSweeps<>(mobula, name, options).start(setup);
        if (DryStart.isOn())
            throw DryStart.end(List.of("Sweep " + name + " would run all its trials: it has no resume()."));
        SweepSetup<C, M> prepared = setup.prepared(PreparedTrainable.Start.NEW);
        return LocalSweep.begin(prepared, sweep -> new OwnedTrials<>(prepared, sweep));
    }

    private void checkDetached(Mobula mobula, String name) {
        if (!options.listeners.isEmpty())
            throw new IllegalStateException(
                    "Sweep " + name
                            + " cannot be detached: its listener would end with this program. Remove it, and read Sweep.soFar()");
        DetachedRuns.requireCluster(mobula, "Sweep " + name);
    }

    private Tuner<C, M> with(Consumer<Options<C, M>> change) {
        return new Tuner<>(options.with(change));
    }

    private static void check(boolean holds, String option, Object value, String needs) {
        if (!holds) throw new IllegalArgumentException(option + " is " + value + ": it must be " + needs);
    }
}
