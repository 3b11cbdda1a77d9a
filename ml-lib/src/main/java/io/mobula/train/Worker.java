package io.mobula.train;

import io.mobula.api.resource.Resources;
import io.mobula.train.collective.Collective;
import java.util.Optional;

/**
 * One rank of a training run, as its loop sees it: the loop uses it to share arrays, to report, and to load
 * checkpoints.
 *
 * {@snippet :
 * Net net = worker.checkpoint(Net.class).orElseGet(() -> new Net(width));
 * Digits shard = data.get().shard(worker.rank(), worker.size());
 * for (int epoch = worker.iteration(); epoch < 20; epoch++) {
 *   for (Digits batch : shard.batches(64)) {
 *     float[] gradient = net.gradient(batch);
 *     worker.collective().allReduce(gradient, Op.MEAN);
 *     net.step(gradient, rate);
 *   }
 *   worker.report(new Epoch(epoch, net.accuracy(shard)), net);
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

    /** The number of this rank among the ranks on the same node, from 0. Use it to choose a GPU, for example. */
    int localRank();

    /** The address at which the other ranks reach this one, for a library with its own connections. */
    default String host() {
        return Hosts.LOOPBACK;
    }

    /** The name of the node that runs this rank. */
    String node();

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

    /** Operations that all ranks perform together, such as the sum of an array over all ranks. */
    Collective collective();
}
