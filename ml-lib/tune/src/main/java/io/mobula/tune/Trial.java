package io.mobula.tune;

import io.mobula.train.Worker;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The connection between a running trial and its sweep: a {@link Trainable} reports metrics and saves its state with it.
 *
 * <p>Thread safety: only for the thread that runs the {@link Trainable}.
 *
 * @param <M> the metrics record
 */
public interface Trial<M> {
    /** The name of the trial in tables, logs and results, such as {@code trial-07}. */
    String id();

    /** The number of the trial in its sweep, from 0. */
    default int number() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement number");
    }

    /** The name of the metric that the sweep maximizes or minimizes. */
    default String objective() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement objective");
    }

    /** This worker's rank, collective calls and share of the data; empty unless the trial has several {@linkplain Tuner#workers workers}. Reports and checkpoints reach the sweep only through the trial. */
    default Optional<Worker> worker() {
        return Optional.empty();
    }

    /**
     * Asks the search for the value of a parameter in an {@linkplain SearchSpace#open open space}. A trial always gets the same value for a name, also after a failure. A range of real numbers with {@code points} gives only those points.
     *
     * <p>Failure: {@code IllegalArgumentException} in another space, or if the trial has used the name with another domain.
     *
     * <p>Cost: that of a report.
     */
    default <V> V suggest(String name, Domain<V> domain) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement suggest");
    }

    /**
     * A folder of this trial's own, which is empty at the start of each attempt and after a pause. When the trial's code ends, the sweep keeps its files for {@link Sweep#copyFiles}. Relative paths lead to the program's folder instead, which all trials share.
     *
     * <p>Failure: {@code IllegalStateException} unless the sweep is {@linkplain Tuner#resume saved}. A trial that is killed or times out loses the files.
     */
    default Path folder() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement folder");
    }

    /** The number of the attempt, from 1. It grows after each failure, but not after a pause. */
    int attempt();

    /** The number of this trial among the {@linkplain Tuner#repeats repeats} of its configuration, from 0. Use it as the seed or the fold. */
    default int repeat() {
        return 0;
    }

    /** The number of threads that the trial should use: the whole CPUs of its {@linkplain Tuner#resources resources}, and at least 1. */
    default int threads() {
        return 1;
    }

    /** The number of the next iteration, counted from 0. After a failure or a pause it continues after the iteration of the {@link #checkpoint}; without a checkpoint it starts at 0 again. Use it as the start of the training loop. */
    int iteration();

    /** Returns the state from which this attempt should continue: the one that was last given to {@link #report(Object, Object)}, in an earlier run of this trial. Empty if there is none. Throws {@code ClassCastException} if it has another type. */
    <S> Optional<S> checkpoint(Class<S> type);

    /**
     * Whether the next report should have a checkpoint, because a node of the cluster is going away. If the trial depends on that node, it then continues from this checkpoint on another one. All workers of a trial get the same answer.
     *
     * {@snippet :
     * if (epoch % 10 == 9 || trial.shouldCheckpoint()) trial.report(metrics, net);
     * else trial.report(metrics);
     * }
     */
    default boolean shouldCheckpoint() {
        return false;
    }

    /**
     * Reports the metrics of one iteration, and waits until the sweep has decided whether the trial continues.
     *
     * <p>Failure: throws {@link TrialStopped} if the trial must end; do not swallow it. All later reports throw it again. An exception of the objective function is thrown here, too. If the trial continues from a {@link #checkpoint} and has not read it, the report does not count, and the trial runs again from its start.
     *
     * <p>Cost: a call to the sweep's process through an actor, which takes well under a millisecond on one machine. Other tasks can use the trial's CPU during the wait.
     */
    void report(M metrics);

    /**
     * Reports like {@link #report(Object)}, and saves the state from which the trial continues after a failure or a pause. The state is copied, so the code may change it afterwards.
     *
     * <p>Delivery: when this method returns or throws {@link TrialStopped}, the checkpoint is stored in the sweep's process, so it survives the loss of this node. Only the latest checkpoint of each trial is stored.
     *
     * <p>Cost: the checkpoint is sent to the sweep's process each time. Save large ones less often.
     */
    void report(M metrics, Object checkpoint);

    /**
     * Saves the state of the last report, which had no checkpoint. It also works after that report has thrown {@link TrialStopped}, so a trial that saves seldom can still leave the model by which it is ranked:
     *
     * {@snippet :
     * try {
     *   trial.report(metrics);
     * } catch (TrialStopped stopped) {
     *   trial.addCheckpoint(net);
     *   throw stopped;
     * }
     * }
     *
     * <p>Failure: {@code IllegalStateException} before the first report of this attempt. The task of a stopped trial is cancelled after 5 s.
     */
    default void addCheckpoint(Object checkpoint) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement addCheckpoint");
    }

    /** Reports the result of the trial, about which the scheduler is not asked. Always throws {@link TrialStopped}. */
    default void complete(M metrics) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement complete");
    }

    /** Like {@link #complete(Object)}, with a checkpoint. */
    default void complete(M metrics, Object checkpoint) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement complete");
    }

    /** Gives the trial up, so that it ends as {@link TrialStatus#STOPPED}. Always throws {@link TrialStopped}. */
    default void prune() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement prune");
    }
}
