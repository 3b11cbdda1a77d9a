package io.mobula.tune;

import io.mobula.tune.core.Pruning;
import io.mobula.tune.schedule.AsynchronousHalving;
import io.mobula.tune.schedule.EagerHalving;
import io.mobula.tune.schedule.HyperBand;
import io.mobula.tune.schedule.LockstepHalving;
import io.mobula.tune.schedule.MedianRule;
import io.mobula.tune.schedule.PopulationBased;
import io.mobula.tune.schedule.Rungs;
import java.util.List;

/**
 * Decides which trials are stopped early, so that the cluster's time goes to the promising ones.
 *
 * <p>An <i>iteration</i> is the work between two reports. Some schedulers let a trial wait until others have reported, and meanwhile run another trial in its place. If the waiting trial has given a checkpoint with its last report, its task ends, and a new
 * task continues from the checkpoint later. Otherwise the task waits.
 *
 * <p>A scheduler of your own keeps no state. It decides from the {@link Standings}, which a saved sweep stores, so it continues after a crash. Write it as a record with its settings: a saved sweep compares the record's name and components when it resumes.
 *
 * {@snippet :
 * record Floor(int iteration, double score) implements Scheduler {
 *   public Decision afterReport(Standing trial, Standings sweep) {
 *     return trial.iterations() >= iteration && trial.score() < score ? Decision.STOP : Decision.CONTINUE;
 *   }
 * }
 * }
 *
 * <p>Thread safety: called on the thread of the sweep; reports of other trials wait meanwhile.
 *
 * <p>Failure: an exception ends the sweep, and {@link Sweep#results} throws it.
 */
public interface Scheduler {
    /** Decides what follows the last report of a trial. When a saved sweep resumes, this is asked again for each unfinished trial that has reported. */
    Decision afterReport(Standing trial, Standings sweep);

    /** Returns orders for waiting trials, at most one for each. Called when trials wait and there is room for one more to run. Without an order a new trial starts; when all unfinished trials wait and none gets an order, they are stopped. */
    default List<Order> review(Standings sweep) {
        return List.of();
    }

    /** Throws {@code IllegalArgumentException} if this scheduler cannot work in the space. Called before a sweep starts. */
    default void check(SearchSpace<?> space) {}

    /** The answer to a report. */
    enum Decision {
        /** The trial runs its next iteration. */
        CONTINUE,
        /** The trial frees its place, and waits for an order of {@link #review}. */
        WAIT,
        /** The trial ends as {@link TrialStatus#STOPPED}. */
        STOP,
        /** The trial ends as {@link TrialStatus#COMPLETED}. */
        COMPLETE
    }

    /** A decision about the waiting trial with the given {@linkplain Standing#number number}. */
    sealed interface Order {
        /** The trial continues. */
        record Promote(int trial) implements Order {}

        /** The trial ends as {@link TrialStatus#STOPPED}. */
        record Stop(int trial) implements Order {}

        /**
         * The trial continues from the checkpoint of another trial, with a new configuration. It keeps its own reports.
         *
         * @param donor an unfinished trial whose checkpoint is of the same iteration
         * @param point the new configuration, see {@link SearchSpace#at}
         */
        record Copy(int trial, int donor, List<Double> point) implements Order {
            public Copy {
                point = List.copyOf(point);
            }
        }
    }

    /** Stops no trial early: each one runs until the user's code returns. */
    record Fifo() implements Scheduler {
        @Override
        public Decision afterReport(Standing trial, Standings sweep) {
            return Decision.CONTINUE;
        }
    }

    /** Successive halving, see {@link #asha(int, int, int)}, {@link #eager} and {@link #asynchronous}. */
    record Asha(Pruning.Halving rule) implements Scheduler {
        /**
         * Returns the variant that finishes good trials early. The first {@code reduction²} trials are compared with each other, and each later one only with those before it. At a rung, a trial continues if it is among the best {@code 1 /
         * reduction} of those that have reached it, or the best.
         *
         * <p>A trial waits only while another one could still change the decision, and others run meanwhile. So the same seed gives the same results, and a sweep that is cut short has finished trials.
         */
        public Asha eager() {
            return with(Pruning.Pace.EAGER);
        }

        /**
         * Returns the asynchronous variant. As soon as there is room for a trial, it continues one that is among the best of those that have reached its rung so far. If there is none, it starts a new trial.
         *
         * <p>This variant never waits for slow trials, so the cluster is never idle. But which trials continue depends on their speed, so two sweeps with the same seed can have different results. Trials that still wait at a rung when
         * no other trial can start are stopped.
         *
         * <p>Source: Li et al., A system for massively parallel hyperparameter tuning, MLSys 2020 (arXiv 1810.05934), algorithm 2. Ray's ASHA differs: at each rung, it immediately stops a trial that is not among the best so far.
         */
        public Asha asynchronous() {
            return with(Pruning.Pace.ASYNCHRONOUS);
        }

        @Override
        public Decision afterReport(Standing trial, Standings sweep) {
            return variant().afterReport(trial, sweep);
        }

        @Override
        public List<Order> review(Standings sweep) {
            return variant().review(sweep);
        }

        private Asha with(Pruning.Pace pace) {
            return new Asha(new Pruning.Halving(rule.maxIterations(), rule.grace(), rule.reduction(), pace));
        }

        private Scheduler variant() {
            var rungs = new Rungs(rule.rungs(), rule.maxIterations(), rule.reduction());
            return switch (rule.pace()) {
                case LOCKSTEP -> new LockstepHalving(rungs);
                case ASYNCHRONOUS -> new AsynchronousHalving(rungs);
                case EAGER -> new EagerHalving(rungs);
            };
        }
    }

    /** Stops trials that are worse than the median, see {@link #medianStopping}. */
    record MedianStopping(Pruning.Median rule) implements Scheduler {
        @Override
        public Decision afterReport(Standing trial, Standings sweep) {
            return new MedianRule(rule.grace(), rule.minTrials()).afterReport(trial, sweep);
        }
    }

    /** Stops no trial early. */
    static Scheduler fifo() {
        return new Fifo();
    }

    /** Returns {@link #asha(int, int, int)} with {@code grace} 1 and {@code reduction} 4. */
    static Asha asha(int maxIterations) {
        return asha(maxIterations, 1, 4);
    }

    /**
     * Successive halving: compares all trials after a few iterations and stops most of them, then lets the others run longer, and repeats this.
     *
     * <p>The comparisons, called <i>rungs</i>, take place after {@code grace}, {@code grace · reduction}, {@code grace · reduction²}, and so on iterations. At each rung the best {@code 1 / reduction} of the trials continue, at least one. Of equal trials, the one with
     * the lower number is better.
     *
     * <p>A rung decides when all of its trials have reported or ended. The results therefore do not depend on the number or the speed of nodes: the same seed gives the same results, if the trials themselves are deterministic. In return, a part of the cluster may
     * be idle while the last trials of a rung finish. Also, no trial finishes before the end of the sweep. {@link Asha#eager} avoids both.
     *
     * <p>Source: Jamieson and Talwalkar, Non-stochastic best arm identification and hyperparameter optimization, AISTATS 2016.
     *
     * @param maxIterations the number of iterations after which a trial is complete
     * @param grace the number of iterations before the first rung
     * @param reduction the factor between two rungs; also, one trial of this many continues
     */
    static Asha asha(int maxIterations, int grace, int reduction) {
        return new Asha(new Pruning.Halving(maxIterations, grace, reduction, Pruning.Pace.LOCKSTEP));
    }

    /**
     * Stops a trial if its best value so far is worse than the median of the completed trials. Each completed trial counts with its mean value up to the same iteration. Which trials have already completed depends on their speed, so two sweeps
     * with the same seed can have different results.
     *
     * <p>Source: Golovin et al., Google Vizier: a service for black-box optimization, KDD 2017, section 3.2.2.
     *
     * @param grace the first iteration after which a trial can be stopped
     * @param minTrials the number of trials that must have completed before any trial is stopped
     */
    static Scheduler medianStopping(int grace, int minTrials) {
        return new MedianStopping(new Pruning.Median(grace, minTrials));
    }

    /** Returns {@link #hyperBand(int, int, int)} with {@code grace} 1 and {@code reduction} 3. */
    static Scheduler hyperBand(int maxIterations) {
        return hyperBand(maxIterations, 1, 3);
    }

    /**
     * Successive halving in groups of trials, called <i>brackets</i>, whose first comparisons come after different numbers of iterations. This helps if early results may mislead. The same seed gives the same results.
     *
     * <p>With {@code hyperBand(27)}, 27 trials are first compared after 1 iteration, the next 12 after 3, the next 6 after 9, and 4 are never stopped. Then the brackets repeat. Together with {@link Search#bohb} this is BOHB.
     *
     * <p>Source: Li et al., Hyperband: a novel bandit-based approach to hyperparameter optimization, JMLR 18, 2018, algorithm 1.
     *
     * @param maxIterations the number of iterations after which a trial is complete
     * @param grace the least number of iterations before a comparison
     * @param reduction the factor between two rungs; also, one trial of this many continues
     */
    static Scheduler hyperBand(int maxIterations, int grace, int reduction) {
        var _ = asha(maxIterations, grace, reduction); // checks the arguments
        return new HyperBand(maxIterations, grace, reduction);
    }

    /**
     * Population-based training: at regular intervals, each trial of the worst quarter takes the checkpoint and the configuration of one in the best quarter, and changes some parameters. Each of them moves by a tenth of its range, or with a chance
     * of 1 in 4 is drawn anew.
     *
     * <p>The trials must report checkpoints, and take these parameters from the configuration and not from the checkpoint. A {@link Result} has the last configuration of its trial. Each comparison waits for all trials, so the same seed gives the same results.
     *
     * <p>Source: Jaderberg et al., Population based training of neural networks, 2017 (arXiv 1711.09846).
     *
     * @param maxIterations the number of iterations after which a trial is complete
     * @param interval the number of iterations between two comparisons
     * @param parameters the {@linkplain Dimension#name names} of the parameters that may change during training
     */
    static Scheduler populationBased(int maxIterations, int interval, String... parameters) {
        return new PopulationBased(maxIterations, interval, List.of(parameters));
    }
}
