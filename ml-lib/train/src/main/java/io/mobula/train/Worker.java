package io.mobula.train;

import io.mobula.api.resource.Resources;
import io.mobula.train.checkpoint.ModelShape;
import io.mobula.train.collective.Collective;
import io.mobula.train.data.Batches;
import io.mobula.train.data.Dataset;
import io.mobula.train.group.Hosts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One rank of a training run, as its loop sees it: the loop uses it to read data, to share arrays, to report,
 * and to load checkpoints.
 *
 * {@snippet :
 * Net net = worker.checkpoint(Net.class, new Net(width));
 * for (int epoch = worker.iteration(); epoch < 20; epoch++) {
 *   for (Batch<Digit> batch : worker.batches(data, 128).epoch(epoch)) {
 *     float[] gradient = net.meanGradient(batch.rows());
 *     batch.average(gradient);
 *     net.step(gradient, rate);
 *   }
 *   worker.report(new Epoch(epoch, net.accuracy(test)), net);
 * }
 * }
 *
 * <p>Thread safety: only the thread of the loop may use it.
 *
 * <p>Failure: when another rank fails, {@code report} and all collective calls throw an exception. The loop should not
 * catch it, because the whole group ends and may be started again.
 */
public interface Worker {
    /** The number of this rank, from 0 to {@code size() - 1}. */
    int rank();

    /** The number of ranks. */
    int size();

    /** The number of this rank among the ranks on the same node, from 0. Its GPUs are those of {@link io.mobula.api.Gpus}. */
    int localRank();

    /** The address at which the other ranks reach this one, for a library with its own connections. */
    default String host() {
        return Hosts.LOOPBACK;
    }

    /** The name of the node that runs this rank. */
    String node();

    /** The nodes and addresses of all ranks, and the number of the attempt. */
    default RankLayout layout() {
        return new RankLayout("", 1, 0, Collections.nCopies(size(), node()), Collections.nCopies(size(), host()));
    }

    /** The resources that are reserved for this rank. Use its CPUs as the number of threads of a native library. */
    default Resources resources() {
        return Resources.cpus(1);
    }

    /**
     * The number of reports that the run has completed, including those before a restart. A loop that reports once per
     * round starts with this round.
     */
    int iteration();

    /**
     * The value of the last committed checkpoint, or empty if there is none. It is the value of rank 0, or this rank's
     * own value if the values of all ranks are kept. Each call returns a new copy.
     */
    <S> Optional<S> checkpoint(Class<S> type);

    /**
     * The value of the last committed checkpoint, or {@code fresh} if there is none.
     *
     * <p>Failure: {@code CheckpointException} if the checkpoint belongs to another model: it has another class, or its
     * {@code float[]} and {@code double[]} differ in number or length from those of {@code fresh}. Parts that are null
     * or empty in {@code fresh} are not compared.
     *
     * @param fresh the state at the start of the training
     */
    default <S> S checkpoint(Class<S> type, S fresh) {
        Optional<S> saved = checkpoint(type);
        saved.ifPresent(value -> ModelShape.check(fresh, value));
        return saved.orElse(fresh);
    }

    /**
     * This rank's part of each batch of a data set. All ranks get the same number of batches.
     *
     * @param batchRows the rows of a batch on all ranks together, so that it does not depend on their number
     */
    default <T> Batches<T> batches(Dataset<T> data, int batchRows) {
        return data.batches(collective(), batchRows);
    }

    /**
     * Loads all of this rank's rows of a data set at once. The ranks get almost equal numbers; if there are more ranks
     * than rows, some get none.
     */
    default <T> List<T> share(Dataset<T> data) {
        return data.share(collective());
    }

    /**
     * Whether the next report should have a checkpoint, because a node of the cluster is going away. If the run uses
     * that node, it then continues from this checkpoint on other nodes. The answer changes only in a report, so all
     * ranks get the same one.
     */
    default boolean shouldCheckpoint() {
        return false;
    }

    /** Like {@link #report(Record, Object)}, without a checkpoint. */
    void report(Record metrics);

    /**
     * Reports the metrics of this step and saves a checkpoint. Waits until all ranks have reported the step and the
     * checkpoint is committed.
     *
     * <p>Cost: the value of rank 0 is encoded, sent to the process that called {@code fit}, and written to its disk,
     * while all ranks wait. The values of other ranks are ignored, unless the values of all ranks are kept. An encoded
     * value may have at most 2 GiB.
     *
     * @param metrics a record of your program; all ranks report the same type
     * @param checkpoint everything that the loop needs to continue from here; it may be changed after this method
     *     returns
     */
    void report(Record metrics, Object checkpoint);

    /** Like {@link #report(Record)}, with metrics by name. The run's reports have them as {@link Metrics}. */
    default void report(Map<String, ?> metrics) {
        report(Metrics.of(metrics));
    }

    /** Like {@link #report(Record, Object)}, with metrics by name. */
    default void report(Map<String, ?> metrics, Object checkpoint) {
        report(Metrics.of(metrics), checkpoint);
    }

    /** Operations that all ranks perform together, such as the sum of an array over all ranks. */
    Collective collective();
}
