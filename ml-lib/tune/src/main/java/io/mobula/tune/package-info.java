/**
 * Hyperparameter search: runs one function with many configurations, and finds the best. Start at
 * {@link io.mobula.tune.Tuner}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A {@link io.mobula.tune.SearchSpace} is a record with a range on each component. One value of the record is a
 *       <b>configuration</b>.
 *   <li>The <b>trainable</b> is your function. A {@link io.mobula.tune.Trial} is one run of it, as a task, and reports
 *       a record of metrics after each iteration.
 *   <li>A {@link io.mobula.tune.Search} chooses the configurations, and a {@link io.mobula.tune.Scheduler} stops poor
 *       trials early.
 *   <li>A {@link io.mobula.tune.Sweep} is the whole search. It ends with {@link io.mobula.tune.Results}.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.Mobula;
 * import io.mobula.tune.*;
 *
 * record Config(@LogUniform(min = 1e-3, max = 1) double rate) {}
 *
 * record Height(double height) {}
 *
 * static void descend(Config config, Trial<Height> trial) {
 *     double x = trial.checkpoint(Double.class).orElse(5.0);
 *     for (int step = trial.iteration(); step < 16; step++) {
 *         x -= config.rate() * 2 * x;
 *         trial.report(new Height(x * x), x); // the metrics, and the checkpoint
 *     }
 * }
 *
 * static void main() {
 *     try (Mobula mobula = Mobula.connect()) {
 *         Results<Config, Height> results = Tuner.over(SearchSpace.of(Config.class))
 *                 .minimize(Height::height)
 *                 .trials(16)
 *                 .scheduler(Scheduler.asha(16))
 *                 .fit(mobula, "valley", (config, trial) -> descend(config, trial));
 *         IO.println(results.best().config());
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>A trainable may run again from its last checkpoint</b>, even if nothing has failed. Begin at
 *       {@code trial.iteration()} with the state in {@code trial.checkpoint}.
 *   <li><b>Do not swallow {@link io.mobula.tune.TrialStopped}.</b> {@code report} throws it when the trial has to end.
 *   <li><b>A trial is ranked by its last report</b>, so its last checkpoint should be that model.
 *   <li><b>A sweep ends with its program</b>, unless {@link io.mobula.tune.Tuner#resume} saves it or
 *       {@link io.mobula.tune.Tuner#detached} hands it to the cluster.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/tune.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>A thread in the user's process runs each sweep: it keeps the state, and {@code tune.core} decides what follows from each event. Trials are tasks on the cluster. They report to that thread through an actor, the {@code ReportInbox},
 * which only passes messages on. If a node is lost, its trials repeat the work since their last checkpoint; the sweep itself loses nothing. A detached sweep has its thread on a node, and a {@code TrialHost} on each node owns the trials there.
 *
 * <p>The package also holds the internal classes that stored runs name, and those that need them. All others are in subpackages.
 *
 * <p>May depend on: the api, the packages below this one; {@code run} and {@code workflow} for saved sweeps; Jackson to write JSON, slf4j to log.
 *
 * <p>Concurrency: options, spaces and results are immutable. A {@link io.mobula.tune.Sweep} may be used from any thread, a {@link io.mobula.tune.Trial} only from the thread that runs the trial.
 *
 * <p>Invariants: 1. Unless the search is adaptive, the first configuration of a trial depends only on the seed and the number of the trial. 2. When a report has returned, the sweep's process has stored it with its checkpoint. 3. Only the first report of an iteration counts. A trial that restarts from an earlier
 * checkpoint reports some iterations again; these reports are answered and ignored.
 */
@NullMarked
package io.mobula.tune;

import org.jspecify.annotations.NullMarked;
