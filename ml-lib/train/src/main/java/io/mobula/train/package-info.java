/**
 * Data-parallel training: a group of workers runs the same loop on different data. Start at
 * {@link io.mobula.train.Trainer}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A <b>rank</b> is one worker of the group, numbered from 0. Its loop gets a {@link io.mobula.train.Worker}.
 *   <li>A <b>collective call</b>, such as {@code allReduce}, combines the arrays of all ranks.
 *   <li>A <b>report</b> ends a step. It has metrics, and may have a <b>checkpoint</b>: the state from which all ranks
 *       continue after a failure.
 *   <li>A {@link io.mobula.train.data.Dataset} divides rows among the ranks.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.*;
 * import io.mobula.train.*;
 * import io.mobula.train.collective.Op;
 *
 * record Step(double slope) {}
 *
 * static double[] fitSlope(Worker worker) {
 *     double[] slope = worker.checkpoint(double[].class).orElseGet(() -> new double[1]);
 *     for (int step = worker.iteration(); step < 20; step++) {
 *         double[] gradient = new double[1];
 *         for (int x = worker.rank(); x < 10; x += worker.size()) gradient[0] += (slope[0] * x - 3 * x) * x;
 *         worker.collective().allReduce(gradient, Op.SUM);
 *         slope[0] -= gradient[0] / 400;
 *         worker.report(new Step(slope[0]), slope);
 *     }
 *     return slope;
 * }
 *
 * static void main() {
 *     try (Mobula mobula = Mobula.connect()) {
 *         var result = Trainer.workers(2).retry(Retry.times(3)).fit(mobula, "slope", worker -> fitSlope(worker));
 *         IO.println(result.value()[0]); // about 3
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>All ranks make the same collective calls and reports</b>, in the same order.
 *   <li><b>A failure restarts the whole group</b> from the last checkpoint, as often as {@code retry} allows. Begin at
 *       {@code worker.iteration()} with the state in {@code worker.checkpoint}, and do not catch a
 *       {@code CollectiveException}.
 *   <li><b>The same number of ranks gives the same bits</b> in collective calls, on any nodes.
 *   <li><b>A run ends with its program</b>, unless {@link io.mobula.train.Trainer#resume} saves it or
 *       {@link io.mobula.train.Trainer#detached} hands it to the cluster.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/train.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>Packages below this one: {@code data} reads data sets, {@code collective} exchanges arrays between workers,
 * {@code checkpoint} stores values in a folder, {@code core} makes the decisions of a run.
 *
 * <p>May depend on: {@code io.mobula.api}, slf4j; {@code run} and {@code workflow} for saved runs.
 *
 * <p>Concurrency: the thread that calls {@code fit} makes the decisions, carries them out and writes the checkpoints.
 * Each rank is an actor. One thread of the actor runs the loop and moves the bytes of its collective calls. A second
 * concurrency group of the actor receives requests to stop, or to say where the loop is.
 *
 * <p>Design and reasons:
 *
 * <ul> <li>The process that called {@code fit} leads the run, because the folder of the checkpoints is on its disk. The
 * death of any other node loses nothing that it needs. This process can call actors, but actors cannot call it. So each
 * attempt has a small actor, the {@code Mailbox}: ranks send their reports there and wait, and
 * {@code fit} fetches them with a call that waits for the next report. Each attempt has its own mailbox and token, so
 * late messages of an earlier attempt reach nobody. <li>Ranks send arrays directly to one another, not through objects
 * or actor calls. An all-reduce moves a quarter of a megabyte per step, and would pay the latency of a call for each.
 * {@link io.mobula.train.collective.Hub} describes how these connections are protected. <li>The rank encodes its
 * checkpoint with a {@link io.mobula.train.checkpoint.CheckpointFormat}, and sends the bytes through the object store.
 * So the process of {@code fit} needs none of the checkpoint's classes, and the checksum covers exactly what the rank
 * wrote. <li>A restart begins a new attempt with new workers for all ranks. A worker that survived would still have the
 * weights and the optimizer state of steps that are undone.
 * </ul>
 *
 * <p>Invariants: those of {@code core}.
 */
@NullMarked
package io.mobula.train;

import org.jspecify.annotations.NullMarked;
