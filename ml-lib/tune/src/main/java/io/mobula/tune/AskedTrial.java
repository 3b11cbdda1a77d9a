package io.mobula.tune;

/**
 * A trial that your own program computes, from {@link Sweep#ask}. It runs until {@link #tell}, {@link #prune} or
 * {@link #fail}, also across a restart of its sweep. Set {@link Tuner#trialTimeout} if your program may die.
 *
 * {@snippet :
 * AskedTrial<Config, Epoch> trial = sweep.ask().orElseThrow();
 * trial.tell(measure(trial.config()));
 * }
 *
 * <p>Thread safety: one thread at a time. Each call returns when its effect is saved.
 *
 * <p>Failure: {@code IllegalStateException} if the trial has ended, or its sweep is not running.
 *
 * @param <C> the configuration record
 * @param <M> the metrics record
 */
public interface AskedTrial<C, M> {
    /** The number by which {@link Sweep#asked} finds this trial in any program. */
    int number();

    /** The configuration. In an open space, it has the parameters that were suggested so far. */
    C config();

    /** See {@link Trial#suggest}. */
    <V> V suggest(String name, Domain<V> domain);

    /** Reports one iteration. Returns false if the sweep has ended the trial, which then needs no further call. */
    boolean report(M metrics);

    /** Completes the trial with its result. */
    void tell(M metrics);

    /** Ends the trial as {@link TrialStatus#STOPPED}. */
    void prune();

    /** Ends the trial as {@link TrialStatus#FAILED}. */
    void fail(String cause);
}
